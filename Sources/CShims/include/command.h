#pragma once
#include <sys/types.h>

/// What a command gets as its descriptors 0, 2 and 3. With -1, standard input is empty, standard error is ours,
/// and there is no descriptor 3.
struct matriarch_descriptors {
    int input, errors, extra;
};

/// Returns the descriptor of a new file in memory, or -1.
int matriarch_memory_file(void);

/// Starts `arguments[0]`, found by PATH, in `folder`, without a shell.
/// `*output` becomes the reading end of its standard output. Both arrays
/// end with NULL. Signals that we block or ignore are neither for the command.
///
/// Returns 0 or an error number.
int matriarch_spawn(char *const arguments[], char *const environment[], const char *folder,
                    struct matriarch_descriptors given, pid_t *process, int *output);
