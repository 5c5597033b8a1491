// Makes Swift's Mutex visible to ThreadSanitizer on Linux. A contended mutex is acquired inside the
// uninstrumented Swift runtime, so every access that it protects would be reported as a race.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdint.h>

#define LOCK "$s15Synchronization12_MutexHandleV9_lockSlowyys6UInt32VF"
#define UNLOCK "$s15Synchronization12_MutexHandleV11_unlockSlowyyF"
#define SWIFT __attribute__((swiftcall))
#define SELF __attribute__((swift_context))

// Weak, because the tests also start uninstrumented programs.
__attribute__((weak)) void __tsan_acquire(void *);
__attribute__((weak)) void __tsan_release(void *);

SWIFT void lock(uint32_t thread, void *mutex SELF) __asm__(LOCK);
SWIFT void lock(uint32_t thread, void *mutex SELF) {
  ((__typeof__(&lock))dlsym(RTLD_NEXT, LOCK))(thread, mutex);
  if (__tsan_acquire) __tsan_acquire(mutex);
}

SWIFT void unlock(void *mutex SELF) __asm__(UNLOCK);
SWIFT void unlock(void *mutex SELF) {
  if (__tsan_release) __tsan_release(mutex);
  ((__typeof__(&unlock))dlsym(RTLD_NEXT, UNLOCK))(mutex);
}
