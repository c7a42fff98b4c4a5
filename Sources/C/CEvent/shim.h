// libevent: a small HTTP server, with TLS by OpenSSL; and libcrypt, for the passwords of those who ask it.
#ifndef REHEARSE_CEVENT_H
#define REHEARSE_CEVENT_H

// Before libevent asks for GNU's extensions: these types are then as Swift's own view of glibc has them.
#include <netdb.h>
#include <sys/select.h>
#include <sys/socket.h>
#include <sys/time.h>

#include <crypt.h>

#include <event2/buffer.h>
#include <event2/bufferevent.h>
#include <event2/bufferevent_ssl.h>
#include <event2/event.h>
#include <event2/http.h>
#include <event2/keyvalq_struct.h>
#include <event2/listener.h>

#endif
