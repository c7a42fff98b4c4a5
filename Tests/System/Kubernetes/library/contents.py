"""Fills a cluster, and compares all that it holds with an earlier copy. It shares no code with Rehearse.

Usage: contents.py fill | big KEY MEMBERS | save FILE | compare FILE [SETTING...]
ADDRESSES lists the servers, and REDISCLI_AUTH has their password. The keys in IGNORED_KEYS may change.
"""

import binascii
import hashlib
import json
import os
import socket
import sys

READERS = {
    b"string": ["GET"],
    b"list": ["LRANGE", 0, -1],
    b"set": ["SMEMBERS"],
    b"hash": ["HGETALL"],
    b"zset": ["ZRANGE", 0, -1, "WITHSCORES"],
    b"stream": ["XRANGE", "-", "+"],
}
OWN_SETTINGS = {"bind", "bind-source-addr", "dir", "replicaof", "slaveof", "cluster-announce-ip"}
LIBRARY = "#!lua name=shop\nredis.register_function('size', function(keys) return redis.call('STRLEN', keys[1]) end)"
# MIGRATE sends the remaining time, so an expiry moves by the duration of the call.
TTL_TOLERANCE_MS = 3000


class ReplyError(Exception):
    pass


class Server:
    def __init__(self, address, password):
        self.socket = socket.create_connection((address, 6379), timeout=120)
        self.stream = self.socket.makefile("rb")
        if password:
            self("AUTH", password)

    def __call__(self, *words):
        return self.pipeline([words])[0]

    def pipeline(self, commands):
        parts = []
        for words in commands:
            encoded = [word if isinstance(word, bytes) else str(word).encode() for word in words]
            parts += [b"*%d\r\n" % len(words)] + [b"$%d\r\n%s\r\n" % (len(word), word) for word in encoded]
        self.socket.sendall(b"".join(parts))
        return [self.read() for _ in commands]

    def read(self):
        line = self.stream.readline()
        kind, rest = line[:1], line[1:-2]
        if kind in (b"-", b""):
            raise ReplyError(rest.decode())
        if kind == b"$":
            return None if rest == b"-1" else self.stream.read(int(rest) + 2)[:-2]
        if kind == b"*":
            return [self.read() for _ in range(int(rest))]
        return int(rest) if kind == b":" else rest

    def slots(self):
        own = next(line for line in self("CLUSTER", "NODES").decode().splitlines() if "myself" in line)
        ranges = [word.split("-") for word in own.split()[8:] if not word.startswith("[")]
        return {slot for ends in ranges for slot in range(int(ends[0]), int(ends[-1]) + 1)}


def slot_of(key):
    tag = key[1:].partition(b"}")[0] if key.startswith(b"{") else key
    return binascii.crc_hqx(tag, 0) % 16384


def digest(value):
    return hashlib.sha256(repr(value).encode()).hexdigest()[:16]


def pairs(words):
    return dict(zip(words[::2], words[1::2], strict=True))


def fill(servers, count=3000):
    """Keys of each type, with names that need quoting. Some expire."""
    writers = [["SET"], ["RPUSH", "a"], ["SADD", "a"], ["HSET", "a"], ["ZADD", 1], ["XADD", "*", "a"]]
    for server in servers:
        slots = server.slots()
        commands = [["FUNCTION", "LOAD", "REPLACE", LIBRARY]] if slots else []
        for number in range(count):
            key = b'k "\\,\n\xff%d' % number
            if slot_of(key) in slots:
                name, *arguments = writers[number % len(writers)]
                commands.append([name, key, *arguments, number])
                commands += [["EXPIRE", key, 90000 + number]] if number % 5 == 0 else []
        server.pipeline(commands)


def add_big_key(servers, key, members):
    """A sorted set with about 1 kB for each member."""
    owner = next(server for server in servers if slot_of(key) in server.slots())
    owner.pipeline([["ZADD", key, number, b"%01000d" % number] for number in range(members)])


def read_keys(server, ignored):
    found = {}
    for line in server("INFO", "keyspace").decode().split()[2:]:
        database = line[2:].partition(":")[0]
        server("SELECT", database)
        keys = [key for key in server("KEYS", "*") if key not in ignored]
        kinds = dict(zip(keys, server.pipeline([["TYPE", key] for key in keys]), strict=True))
        values = server.pipeline([[READERS[kind][0], key, *READERS[kind][1:]] for key, kind in kinds.items()])
        expiries = server.pipeline([["PEXPIRETIME", key] for key in keys])
        for key, value, expiry in zip(keys, values, expiries, strict=True):
            content = list(pairs(value).items()) if kinds[key] == b"hash" else value
            ordered = sorted(content) if kinds[key] in (b"set", b"hash") else content
            found[f"{database} {key!r}"] = [digest([kinds[key], ordered]), expiry]
    return found


def read_configuration(server):
    settings = {name.decode(): digest(value) for name, value in pairs(server("CONFIG", "GET", "*")).items()}
    users = [sorted(set(line.split()) - {b"sanitize-payload", b"alldbs"}) for line in server("ACL", "LIST")]
    code = [pairs(library)[b"library_code"] for library in server("FUNCTION", "LIST", "WITHCODE")]
    return settings | {"the users": digest(sorted(users)), "the functions": digest(sorted(code))}


def snapshot(servers, ignored=()):
    keys = {}
    for server in servers:
        keys |= read_keys(server, ignored) if server.slots() else {}
    return {"keys": keys, "servers": [read_configuration(server) for server in servers]}


def differences(before, after, planned=()):
    found = [f"key {key} is missing or new" for key in before["keys"].keys() ^ after["keys"].keys()]
    for key in before["keys"].keys() & after["keys"].keys():
        (old, old_expiry), (new, new_expiry) = before["keys"][key], after["keys"][key]
        if old != new or abs(old_expiry - new_expiry) > TTL_TOLERANCE_MS:
            found.append(f"key {key} has another value or TTL")
    wanted = before["servers"][0]
    for number, server in enumerate(after["servers"]):
        names = (wanted.keys() & server.keys()) - OWN_SETTINGS - set(planned)
        found += [f"server {number} differs in {name}" for name in names if wanted[name] != server[name]]
    return found


def main(command, *arguments):
    servers = [Server(address, os.environ["REDISCLI_AUTH"]) for address in os.environ["ADDRESSES"].split()]
    ignored = os.environb.get(b"IGNORED_KEYS", b"").split()
    if command == "fill":
        fill(servers)
    elif command == "big":
        add_big_key(servers, arguments[0].encode(), int(arguments[1]))
    elif command == "save":
        with open(arguments[0], "w") as file:
            json.dump(snapshot(servers, ignored), file)
    else:
        with open(arguments[0]) as file:
            found = differences(json.load(file), snapshot(servers, ignored), arguments[1:])
        sys.exit("\n".join(found[:20]) or 0)


if __name__ == "__main__":
    main(*sys.argv[1:])
