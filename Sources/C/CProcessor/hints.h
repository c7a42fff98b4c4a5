#include <stdint.h>

/// Asks for the cache line at an address, without waiting for it. Any address will do.
static inline void prefetch(const void *address) { __builtin_prefetch(address, 0, 2); }

/// Puts the lesser of two numbers of 128 bits into the first. Compilers make a branch of it, which processors foresee
/// wrongly half the time.
static inline void take_lesser(uint64_t *high, uint64_t *low, uint64_t other_high, uint64_t other_low) {
#ifdef __x86_64__
    uint64_t difference = other_high;
    __asm__("cmpq %[low], %[other_low]\n\t"
            "sbbq %[high], %[difference]\n\t"
            "cmovbq %[other_low], %[low]\n\t"
            "cmovbq %[other_high], %[high]"
            : [high] "+&r"(*high), [low] "+&r"(*low), [difference] "+&r"(difference)
            : [other_high] "r"(other_high), [other_low] "r"(other_low)
            : "cc");
#else
    if (other_high < *high || (other_high == *high && other_low < *low)) {
        *high = other_high;
        *low = other_low;
    }
#endif
}
