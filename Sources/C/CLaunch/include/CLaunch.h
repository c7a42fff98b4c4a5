#pragma once
#include <stdbool.h>
#include <sys/types.h>

struct rehearse_launch_options {
    /* The descriptors that become the standard streams. The child inherits no others. */
    int input, output, errors;
    bool has_own_session;
    /* The kernel kills the child when the thread that started it ends. */
    bool ends_with_parent;
};

/* Starts `arguments[0]`, which is looked up in PATH, with no signal blocked. `directory` may be NULL. Returns 0 or an
   errno, which includes failures in the child before it becomes the program. */
int rehearse_launch(
    pid_t *pid, char *const arguments[], char *const environment[], const char *directory,
    struct rehearse_launch_options options);

/* The same, but neither the child nor its descendants can open a socket. */
int rehearse_launch_offline(
    pid_t *pid, char *const arguments[], char *const environment[], const char *directory,
    struct rehearse_launch_options options);

/* A file that exists only in memory, or -1. */
int rehearse_memory_file(void);

/* A pipe that no program started elsewhere in this process inherits. Returns 0 or an errno. */
int rehearse_pipe(int ends[2]);
