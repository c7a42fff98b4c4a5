// OpenSSL's client side of TLS. What its headers offer as macros, Swift gets as functions.
#ifndef REHEARSE_COPENSSL_H
#define REHEARSE_COPENSSL_H

#include <arpa/inet.h>
#include <openssl/err.h>
#include <openssl/ssl.h>
#include <openssl/x509v3.h>
#include <string.h>

static inline int setOldestTLS12(SSL_CTX *context) { return SSL_CTX_set_min_proto_version(context, TLS1_2_VERSION); }

static inline int setOldestTLS13(SSL_CTX *context) { return SSL_CTX_set_min_proto_version(context, TLS1_3_VERSION); }

// A write that could not be finished may go on from another place in memory.
static inline void allowMovingWrites(SSL_CTX *context) {
    SSL_CTX_set_mode(context, SSL_MODE_ACCEPT_MOVING_WRITE_BUFFER);
}

static inline int setServerName(SSL *session, const char *name) {
    return (int)SSL_set_tlsext_host_name(session, name);
}

// For a key that is encrypted: OpenSSL would ask the terminal.
static inline int refuseToAsk(char *buffer, int size, int isWriting, void *unused) {
    (void)buffer; (void)size; (void)isWriting; (void)unused;
    return -1;
}
static inline void neverAskForPassphrase(SSL_CTX *context) { SSL_CTX_set_default_passwd_cb(context, refuseToAsk); }

// One of the names and addresses that a certificate is for, by number; its subject's common name where it has none of
// them. Returns the text's length, 0 for what is neither, and -1 behind the last.
static inline int certificateName(const X509 *certificate, int number, char *text, int size) {
    GENERAL_NAMES *names = (GENERAL_NAMES *)X509_get_ext_d2i(certificate, NID_subject_alt_name, NULL, NULL);
    if (names == NULL) {
        if (number > 0) return -1;
        return X509_NAME_get_text_by_NID(X509_get_subject_name(certificate), NID_commonName, text, size);
    }
    int length = -1;
    if (number < sk_GENERAL_NAME_num(names)) {
        const GENERAL_NAME *name = sk_GENERAL_NAME_value(names, number);
        length = 0;
        if (name->type == GEN_DNS) {
            length = ASN1_STRING_length(name->d.dNSName);
            if (length > size) length = size;
            memcpy(text, ASN1_STRING_get0_data(name->d.dNSName), (size_t)length);
        } else if (name->type == GEN_IPADD) {
            int family = ASN1_STRING_length(name->d.iPAddress) == 4 ? AF_INET : AF_INET6;
            int isWhole = family == AF_INET || ASN1_STRING_length(name->d.iPAddress) == 16;
            if (isWhole && inet_ntop(family, ASN1_STRING_get0_data(name->d.iPAddress), text, (socklen_t)size))
                length = (int)strlen(text);
        }
    }
    GENERAL_NAMES_free(names);
    return length;
}

#endif
