#include "romix.h"
#include <string.h>

enum { WORDS = 256 };

#define TURNED(word, bits) ((word) << (bits) | (word) >> (32 - (bits)))
#define QUARTER(a, b, c, d)              \
    x[b] ^= TURNED(x[a] + x[d], 7);      \
    x[c] ^= TURNED(x[b] + x[a], 9);      \
    x[d] ^= TURNED(x[c] + x[b], 13);     \
    x[a] ^= TURNED(x[d] + x[c], 18)

/// The core of Salsa20/8 (§3).
static void salsa(uint32_t *words) {
    uint32_t x[16];
    memcpy(x, words, sizeof x);
    for (int round = 0; round < 8; round += 2) {
        QUARTER(0, 4, 8, 12); QUARTER(5, 9, 13, 1); QUARTER(10, 14, 2, 6); QUARTER(15, 3, 7, 11);
        QUARTER(0, 1, 2, 3); QUARTER(5, 6, 7, 4); QUARTER(10, 11, 8, 9); QUARTER(15, 12, 13, 14);
    }
    for (int i = 0; i < 16; i++) words[i] += x[i];
}

/// scryptBlockMix (§4).
static void mix(uint32_t *block) {
    uint32_t x[16], mixed[WORDS];
    memcpy(x, block + WORDS - 16, sizeof x);
    for (int part = 0; part < 16; part++) {
        for (int i = 0; i < 16; i++) x[i] ^= block[part * 16 + i];
        salsa(x);
        memcpy(mixed + (part / 2 + part % 2 * 8) * 16, x, sizeof x);
    }
    memcpy(block, mixed, sizeof mixed);
}

void matriarch_romix(uint8_t *block, uint32_t cost, uint32_t step, uint32_t *room) {
    uint32_t x[WORDS] = {0}, earlier[WORDS];
    for (int i = 0; i < WORDS * 4; i++) x[i / 4] |= (uint32_t)block[i] << i % 4 * 8;
    for (uint32_t number = 0; number < cost; number++) {
        if (number % step == 0) memcpy(room + number / step * WORDS, x, sizeof x);
        mix(x);
    }
    for (uint32_t turn = 0; turn < cost; turn++) {
        uint32_t number = x[WORDS - 16] & (cost - 1);
        memcpy(earlier, room + number / step * WORDS, sizeof earlier);
        for (uint32_t left = number % step; left > 0; left--) mix(earlier);
        for (int i = 0; i < WORDS; i++) x[i] ^= earlier[i];
        mix(x);
    }
    for (int i = 0; i < WORDS * 4; i++) block[i] = (uint8_t)(x[i / 4] >> i % 4 * 8);
}
