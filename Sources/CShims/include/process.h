#pragma once

/// No core dump of this process may hold the secrets in its memory.
void matriarch_forbid_core_dumps(void);

/// For a process that lasts. Otherwise each thread gets a heap of its own, and keeps there what scrypt once took.
void matriarch_keep_heap_small(void);
