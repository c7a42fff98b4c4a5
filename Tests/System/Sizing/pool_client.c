/* Sends GETs and SETs at random times over a pool of connections, as an application's threads do.

   Usage: pool_client PORT CONNECTIONS PER_SECOND SECONDS WRITE_FRACTION

   A request waits for a free connection, and its latency counts from the time at which it was due. With a rate of 0, each
   connection sends its next request at once. Prints the answers per second, and the p50 and the p99 in seconds. */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <math.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { KEYS = 100000, MAX_CONNECTIONS = 1024, MAX_ANSWERS = 20000000 };

static double now(void) {
    struct timespec time;
    clock_gettime(CLOCK_MONOTONIC, &time);
    return time.tv_sec + time.tv_nsec / 1e9;
}

static void fail(const char *what) {
    perror(what);
    exit(1);
}

static int ascending(const void *one, const void *other) {
    return (*(const float *)one > *(const float *)other) - (*(const float *)one < *(const float *)other);
}

static int connect_to(int port) {
    struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port)};
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    int link = socket(AF_INET, SOCK_STREAM, 0), on = 1;
    if (connect(link, (struct sockaddr *)&address, sizeof address) != 0) fail("connect");
    setsockopt(link, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on);
    return link;
}

/* The keys and values have the sizes of those that shard.py writes. */
static void send_request(int link, double write_fraction) {
    char text[256];
    long key = lrand48() % KEYS;
    int length = drand48() < write_fraction
        ? sprintf(text, "*3\r\n$3\r\nSET\r\n$24\r\n%024ld\r\n$100\r\n%0100ld\r\n", key, key)
        : sprintf(text, "*2\r\n$3\r\nGET\r\n$24\r\n%024ld\r\n", key);
    if (write(link, text, length) != length) fail("write");
}

int main(int count, char **arguments) {
    if (count != 6 || atoi(arguments[2]) > MAX_CONNECTIONS) return 64;
    int connections = atoi(arguments[2]), poller = epoll_create1(0);
    double rate = atof(arguments[3]), seconds = atof(arguments[4]), write_fraction = atof(arguments[5]);
    int links[MAX_CONNECTIONS], idle[MAX_CONNECTIONS], idle_count = 0;
    double due_of[MAX_CONNECTIONS];
    float *latencies = malloc(MAX_ANSWERS * sizeof *latencies);
    long answers = 0;
    for (int index = 0; index < connections; index++) {
        links[index] = connect_to(atoi(arguments[1]));
        struct epoll_event event = {.events = EPOLLIN, .data.u32 = index};
        epoll_ctl(poller, EPOLL_CTL_ADD, links[index], &event);
        idle[idle_count++] = index;
    }
    double start = now(), end = start + seconds, due = start;
    while ((due < end || idle_count < connections) && answers < MAX_ANSWERS - MAX_CONNECTIONS) {
        while (idle_count > 0 && due < end && due <= now()) {
            int index = idle[--idle_count];
            due_of[index] = rate > 0 ? due : now();
            send_request(links[index], write_fraction);
            due = rate > 0 ? due - log(1 - drand48()) / rate : now();
        }
        /* Sleeping leaves the core to the replica, but a timer would be too late for a request that is nearly due. */
        int may_sleep = idle_count == 0 || due >= end;
        if (may_sleep && idle_count == connections) break;
        struct epoll_event events[64];
        for (int ready = epoll_wait(poller, events, 64, may_sleep ? 1000 : 0); ready > 0;) {
            int index = events[--ready].data.u32;
            char reply[512];
            if (read(links[index], reply, sizeof reply) <= 0) fail("read");
            /* In a trial with several masters, a few keys belong to the others. */
            if (reply[0] == '-' && reply[1] != 'M') fail("reply");
            latencies[answers++] = now() - due_of[index];
            idle[idle_count++] = index;
        }
    }
    double elapsed = now() - start;
    qsort(latencies, answers, sizeof *latencies, ascending);
    printf("%.0f %g %g\n", answers / elapsed, latencies[answers / 2], latencies[answers * 99 / 100]);
    return 0;
}
