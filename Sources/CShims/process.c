#include "process.h"
#include <malloc.h>
#include <sys/prctl.h>
#include <sys/resource.h>

void matriarch_forbid_core_dumps(void) {
    struct rlimit none = {0, 0};
    setrlimit(RLIMIT_CORE, &none);
    // A core_pattern that is a pipe ignores the limit; this keeps such a dump away too.
    prctl(PR_SET_DUMPABLE, 0);
}

void matriarch_keep_heap_small(void) {
    mallopt(M_ARENA_MAX, 1);
    mallopt(M_MMAP_THRESHOLD, 128 << 10);
}
