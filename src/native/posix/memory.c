// Maps files at a fixed address on Linux and macOS.

#include "../system.h"

#include <errno.h>
#include <stdlib.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <unistd.h>

// The headers can be older than the kernel that runs the addon.
#if defined(__linux__) && !defined(MADV_POPULATE_WRITE)
#define MADV_POPULATE_WRITE 23
#endif

struct Memory {
  void *address;
  size_t capacity;
};

/** Never written to, so it takes no memory on Linux. */
static char zeros[1 << 20];

static int last_error(void) {
  return uv_translate_sys_error(errno);
}

/** Memory that belongs to no file, and that takes no space until it is used. `address`: the pages to replace, or NULL. */
static void *map_nothing(void *address, size_t length) {
  return mmap(address, length, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANON | MAP_NORESERVE | (address == NULL ? 0 : MAP_FIXED), -1, 0);
}

int reserve_memory(size_t capacity, Memory **memory, void **address) {
  *address = map_nothing(NULL, capacity);
  if (*address == MAP_FAILED) return last_error();
  *memory = malloc(sizeof **memory);
  if (*memory == NULL) {
    munmap(*address, capacity);
    return UV_ENOMEM;
  }
  **memory = (Memory){.address = *address, .capacity = capacity};
  return 0;
}

/**
 * Extends the file with zeros to at least `end` bytes. Without disk space, a store into a mapped page could raise SIGBUS. Writing also
 * puts the pages into the page cache, which is three times as fast as a page fault for each.
 */
static int allocate(uv_file file, off_t end) {
  // Exceeding the maximum file size (`ulimit -f`) raises SIGXFSZ.
  struct rlimit limit;
  if (getrlimit(RLIMIT_FSIZE, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY && (rlim_t)end > limit.rlim_cur) return UV_EFBIG;
  // All reads and writes of the file have a position of their own.
  off_t at = lseek(file, 0, SEEK_END);
  if (at < 0) return last_error();
  while (at < end) {
    size_t rest = (size_t)(end - at);
    ssize_t written = pwrite(file, zeros, rest < sizeof zeros ? rest : sizeof zeros, at);
    if (written < 0 && errno != EINTR) return last_error();
    if (written > 0) at += written;
  }
  return 0;
}

/** Tries another address first, so that a failure changes nothing. */
int map_file(Memory *memory, uv_file file, uint64_t start, size_t length) {
  int error = allocate(file, (off_t)(start + length));
  if (error != 0) return error;
  void *pages = mmap(NULL, length, PROT_READ | PROT_WRITE, MAP_SHARED, file, (off_t)start);
  if (pages == MAP_FAILED) return last_error();
#ifdef __linux__
  // Many times cheaper than a page fault for each page, and detects pages that can't be written. EINVAL before Linux 5.14.
  if (madvise(pages, length, MADV_POPULATE_WRITE) != 0 && errno != EINVAL) error = last_error();
  if (error == 0 && mremap(pages, length, length, MREMAP_MAYMOVE | MREMAP_FIXED, memory->address) != MAP_FAILED) return 0;
#endif
  munmap(pages, length);
  if (error != 0) return error;
  return mmap(memory->address, length, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, file, (off_t)start) == MAP_FAILED ? last_error() : 0;
}

void unmap_file(Memory *memory) {
  map_nothing(memory->address, memory->capacity);
}

void release_memory(Memory *memory) {
  munmap(memory->address, memory->capacity);
  free(memory);
}
