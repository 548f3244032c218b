#define _GNU_SOURCE
#include "command.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <sys/mman.h>
#include <unistd.h>

int matriarch_memory_file(void) { return memfd_create("matriarch", MFD_CLOEXEC); }

int matriarch_spawn(char *const arguments[], char *const environment[], const char *folder,
                    struct matriarch_descriptors given, pid_t *process, int *output) {
    int ends[2];
    if (pipe2(ends, O_CLOEXEC)) return errno;

    posix_spawn_file_actions_t actions;
    posix_spawn_file_actions_init(&actions);
    posix_spawnattr_t attributes;
    posix_spawnattr_init(&attributes);
    sigset_t none, ignored;
    sigemptyset(&none);
    sigemptyset(&ignored);
    sigaddset(&ignored, SIGPIPE);
    sigaddset(&ignored, SIGINT);
    sigaddset(&ignored, SIGTERM);

    int code = given.input < 0 ? posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0)
                               : posix_spawn_file_actions_adddup2(&actions, given.input, 0);
    if (!code) code = posix_spawn_file_actions_adddup2(&actions, ends[1], 1);
    if (!code && given.errors >= 0) code = posix_spawn_file_actions_adddup2(&actions, given.errors, 2);
    if (!code && given.extra >= 0) code = posix_spawn_file_actions_adddup2(&actions, given.extra, 3);
    if (!code) code = posix_spawn_file_actions_addchdir_np(&actions, folder);
    if (!code) code = posix_spawnattr_setsigmask(&attributes, &none);
    if (!code) code = posix_spawnattr_setsigdefault(&attributes, &ignored);
    if (!code)
        code = posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF);
    if (!code)
        code = posix_spawnp(process, arguments[0], &actions, &attributes, arguments, environment);

    posix_spawnattr_destroy(&attributes);
    posix_spawn_file_actions_destroy(&actions);
    close(ends[1]);
    if (code)
        close(ends[0]);
    else
        *output = ends[0];
    return code;
}
