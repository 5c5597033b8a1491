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
#define PREFAULT_LIMIT (8 << 20)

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
  void *volatile block = malloc(1 << 19);
  uintptr_t start = (uintptr_t)block & ~((uintptr_t)getpagesize() - 1);
  if (block) madvise((void *)start, HEAP_STEP, MADV_HUGEPAGE);
  free(block);
#endif
}

// Makes private copies of the executable's writable pages in one call. The Swift runtime caches type
// metadata there, and once threads exist, each copy-on-write fault interrupts the other cores.
static inline void prefault_static_data(void) {
#if defined(__GLIBC__) && defined(MADV_POPULATE_WRITE)
  extern char __data_start[], _end[];
  uintptr_t start = (uintptr_t)__data_start & ~((uintptr_t)getpagesize() - 1);
  uintptr_t length = (uintptr_t)_end - start;
  // In a fully static executable, the range also includes 45 MiB of ICU data that is never written.
  if (length <= PREFAULT_LIMIT) madvise((void *)start, length, MADV_POPULATE_WRITE);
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
