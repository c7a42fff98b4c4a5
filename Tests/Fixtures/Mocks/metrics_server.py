"""A server for HistoryAccessTests. The first part of a path chooses its behaviour. It has no series.

It prints its port, and logs each request's path and credentials to standard error. With a certificate and a key as its
arguments, it uses TLS.
"""

import http.server
import itertools
import ssl
import sys
import time

EMPTY = b'{"status":"success","data":{"resultType":"matrix","result":[]}}'
BUSY_STATUSES = itertools.cycle([429, 502, 200])
LOGINS = {"token": "Bearer s3cret-token", "basic": "Basic YWRhOnMzY3JldA=="}


class Handler(http.server.BaseHTTPRequestHandler):
    def reply(self, status, body=b"", location=None, length=None):
        self.send_response(status)
        self.send_header("Content-Length", str(length or len(body)))
        if location:
            self.send_header("Location", location)
        if status in (429, 502):
            self.send_header("Retry-After", "0")
        self.end_headers()
        self.wfile.write(body)

    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        login = self.headers["Authorization"]
        print(self.path, login, file=sys.stderr, flush=True)
        kind, _, rest = self.path[1:].partition("/")
        if not rest.startswith("api/v1/query_range"):
            self.reply(404, b"404 page not found")
        elif kind in LOGINS and login != LOGINS[kind]:
            self.reply(401, f"refused: {login}".encode())
        elif kind == "tenant" and self.headers["X-Scope-OrgID"] != "shop":
            self.reply(401, b"no org id")
        elif kind == "moved":
            self.reply(307, location=f"/token/{rest}")
        elif kind == "elsewhere":
            self.reply(302, location=f"http://localhost:{self.server.server_port}/stolen/{rest}")
        elif kind == "busy":
            self.reply(next(BUSY_STATUSES), EMPTY)
        elif kind == "large":
            self.reply(200, EMPTY, length=1 << 30)
        elif kind == "short":
            self.reply(200, EMPTY, length=1000)
        elif kind == "silent":
            time.sleep(60)
        else:
            self.reply(200, EMPTY)

    def log_message(self, *_):
        pass


server = http.server.ThreadingHTTPServer(("127.0.0.1", 0), Handler)
if len(sys.argv) > 1:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(*sys.argv[1:])
    server.socket = context.wrap_socket(server.socket, server_side=True)
print(server.server_port, flush=True)
server.serve_forever()
