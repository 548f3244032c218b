#pragma once
#include <stdint.h>

/// scryptROMix of RFC 7914 with r = 8. It keeps only one block in `step`, and makes the others again when they are asked for.
///
/// `block` has 1024 bytes. `cost` and `step` are powers of two. `room` has 256 words for each block that is kept.
void matriarch_romix(uint8_t *block, uint32_t cost, uint32_t step, uint32_t *room);
