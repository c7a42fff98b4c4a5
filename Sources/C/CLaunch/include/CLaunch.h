#pragma once
#include <sys/types.h>

/* Starts `program` in a session of its own, with no signal blocked or ignored and no file of ours but the standard
   three: `input` (or /dev/null where negative), and `output`, appended to, for both others. `directory` may be NULL.
   Returns 0 or an errno; what fails in the child before it is the program counts too. */
int rehearse_launch(
    pid_t *pid, const char *program, char *const arguments[], char *const environment[], const char *directory,
    int input, const char *output);

/* The same for the program `arguments[0]`, with these files as its standard input, output and error. */
int rehearse_launch_with_streams(pid_t *pid, char *const arguments[], char *const environment[], const int streams[3]);

/* A file that exists only in memory, or -1. */
int rehearse_memory_file(void);

/* A pipe that no program started elsewhere in this process inherits. Returns 0 or an errno. */
int rehearse_pipe(int ends[2]);
