/* The calls that Swift does not import: vfork, and the extensions of _GNU_SOURCE. */
#define _GNU_SOURCE
#include "CLaunch.h"
#include <errno.h>
#include <fcntl.h>
#include <linux/filter.h>
#include <linux/seccomp.h>
#include <signal.h>
#include <stddef.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

/* A child in the parent's session goes on ignoring the terminal's signals if the parent does, as under nohup. */
static void reset_signals(bool has_own_session) {
    const struct sigaction standard = {.sa_handler = SIG_DFL};
    for (int number = 1; number < NSIG; number++) {
        struct sigaction old;
        if (sigaction(number, NULL, &old) != 0) continue;
        bool is_from_terminal = !has_own_session && (number == SIGHUP || number == SIGINT || number == SIGQUIT);
        if (!is_from_terminal || old.sa_handler != SIG_IGN) sigaction(number, &standard, NULL);
    }
    sigset_t none;
    sigemptyset(&none);
    sigprocmask(SIG_SETMASK, &none, NULL);
}

static bool set_streams(const struct rehearse_launch_options *options) {
    int files[3] = {options->input, options->output, options->errors};
    /* If the parent lacks a standard stream, one of the files has its number, and must not be overwritten. */
    for (int stream = 0; stream < 3; stream++)
        if (files[stream] < 3 && (files[stream] = fcntl(files[stream], F_DUPFD, 3)) < 0) return false;
    for (int stream = 0; stream < 3; stream++)
        if (dup2(files[stream], stream) < 0) return false;
    closefrom(3);
    return true;
}

/* Makes socket() fail with ENETDOWN, also for local sockets, which can lead to a proxy or a name server. This keeps
   honest programs off the network, whatever their input. It is no defence against a hostile program. */
static bool forbid_sockets(void) {
    struct sock_filter rules[] = {
        BPF_STMT(BPF_LD | BPF_W | BPF_ABS, offsetof(struct seccomp_data, nr)),
        BPF_JUMP(BPF_JMP | BPF_JEQ | BPF_K, SYS_socket, 0, 1),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ERRNO | ENETDOWN),
        BPF_STMT(BPF_RET | BPF_K, SECCOMP_RET_ALLOW),
    };
    struct sock_fprog filter = {.len = sizeof rules / sizeof rules[0], .filter = rules};
    return prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0) == 0 && prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &filter) == 0;
}

/* Returns only on failure, with an errno. It shares the parent's memory, so it may only make system calls, and needs a
   stack frame of its own. */
__attribute__((noinline)) static int become_program(
    pid_t parent, char *const arguments[], char *const environment[], const char *directory,
    const struct rehearse_launch_options *options, bool is_offline) {
    if (options->has_own_session && setsid() < 0) return errno;
    if (options->ends_with_parent) {
        if (prctl(PR_SET_PDEATHSIG, SIGKILL) != 0) return errno;
        if (getppid() != parent) return ESRCH;
    }
    if (!set_streams(options)) return errno;
    if (directory && chdir(directory) != 0) return errno;
    if (is_offline && !forbid_sockets()) return errno;
    reset_signals(options->has_own_session);
    execvpe(arguments[0], arguments, environment);
    return errno;
}

/* It uses vfork, because posix_spawn can't make a child end with its parent. */
static int launch(
    pid_t *pid, char *const arguments[], char *const environment[], const char *directory,
    struct rehearse_launch_options options, bool is_offline) {
    /* No handler of the parent may run in the child. */
    sigset_t all, before;
    sigfillset(&all);
    pthread_sigmask(SIG_SETMASK, &all, &before);

    volatile int failure = 0;
    pid_t parent = getpid();
    pid_t child = vfork();
    if (child == 0) {
        failure = become_program(parent, arguments, environment, directory, &options, is_offline);
        _exit(127);
    }
    if (child < 0)
        failure = errno;
    else if (failure)
        waitpid(child, NULL, 0);

    pthread_sigmask(SIG_SETMASK, &before, NULL);
    *pid = child;
    return failure;
}

int rehearse_launch(
    pid_t *pid, char *const arguments[], char *const environment[], const char *directory,
    struct rehearse_launch_options options) {
    return launch(pid, arguments, environment, directory, options, false);
}

int rehearse_launch_offline(
    pid_t *pid, char *const arguments[], char *const environment[], const char *directory,
    struct rehearse_launch_options options) {
    return launch(pid, arguments, environment, directory, options, true);
}

int rehearse_memory_file(void) { return memfd_create("rehearse", MFD_CLOEXEC); }

int rehearse_pipe(int ends[2]) { return pipe2(ends, O_CLOEXEC) == 0 ? 0 : errno; }
