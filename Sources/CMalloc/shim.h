// Parts of glibc's memory management that the Glibc module does not expose.
#ifdef __linux__
#include <malloc.h>
#endif
#include <stdint.h>
#include <stdlib.h>
#ifdef __GLIBC__
#include <sys/mman.h>
#include <unistd.h>
#endif

#define HEAP_STEP (32 << 20)
#define HUGE_PAGE ((uintptr_t)2 << 20)
// In a fully static executable, the data is followed by 45 MiB of ICU tables that are never written.
#define PREFAULT_LIMIT (1 << 20)

// Makes every heap grow in large steps. By default, glibc grows the heap of a thread one page at a
// time, with a system call for each.
static inline void malloc_grow_in_large_steps(void) {
#ifdef __GLIBC__
  mallopt(M_TOP_PAD, HEAP_STEP);
  mallopt(M_MMAP_THRESHOLD, 1 << 20);
#endif
}

// Requests huge pages for the first step of the calling thread's heap, which avoids page faults.
static inline void malloc_use_huge_pages(void) {
#ifdef __GLIBC__
  // More than the initial heap has left, so that it grows now.
  void **filler = malloc(1 << 19);
  if (!filler) return;
  // The start of the heap already has small pages, so skip it with a block that is never used.
  uintptr_t start = ((uintptr_t)filler + sizeof *filler + HUGE_PAGE) & ~(HUGE_PAGE - 1);
  madvise((void *)start, HEAP_STEP, MADV_HUGEPAGE);
  filler = realloc(filler, start - (uintptr_t)filler);
  // Keep the blocks in a list, so that leak detectors do not report them.
  static void *volatile fillers;
  if (filler) *filler = __atomic_exchange_n(&fillers, filler, __ATOMIC_RELAXED);
#endif
}

static inline void prefault(char *from, char *to) {
#if defined(__GLIBC__) && defined(MADV_POPULATE_WRITE)
  uintptr_t start = (uintptr_t)from & ~((uintptr_t)getpagesize() - 1);
  uintptr_t length = (uintptr_t)to - start;
  madvise((void *)start, length < PREFAULT_LIMIT ? length : PREFAULT_LIMIT, MADV_POPULATE_WRITE);
#endif
}

// Makes private copies of the executable's writable pages in advance. The Swift runtime caches type
// metadata there, and once threads exist, each copy-on-write fault interrupts the other cores.
static inline void prefault_static_data(void) {
#ifdef __GLIBC__
  extern char __data_start[], __bss_start[], _end[];
  prefault(__data_start, __bss_start);
  prefault(__bss_start, _end);
#endif
}

// The bytes that are currently allocated, or -1 if the C library does not report them.
static inline long long malloc_bytes_in_use(void) {
#ifdef __GLIBC_PREREQ
#if __GLIBC_PREREQ(2, 33)
  struct mallinfo2 info = mallinfo2();
  return (long long)(info.uordblks + info.hblkhd);
#endif
#endif
  return -1;
}
