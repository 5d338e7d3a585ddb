// Opens segment files and maps them into memory. Data stored in a mapped file is in the page cache, and survives if the process is killed.
//
// Uses only Node-API, so that one build works with every Node.js version, and no global state, so that every thread can load it.

#include "addon.h"

#include <errno.h>
#include <fcntl.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#ifdef __linux__
#include <sys/syscall.h>
/** Calls the kernel directly, because the function of the C library requires glibc 2.33, which many distributions don't have. */
#define fstat(file, status) syscall(SYS_fstat, file, status)
#endif

/** The current segment of the thread and, while it rotates, the next one. */
#define MAX_FILES 2
/** The first descriptor table of a process has 64 entries. To enlarge it, the kernel blocks the process for 10 to 50 ms. */
#define HIGHEST_DESCRIPTOR 63

/** An open file. `descriptor` is −1 after it was closed. */
typedef struct {
  int descriptor;
  dev_t device;
  ino_t inode;
} File;

static napi_value fail(napi_env env, const char *what, int error) {
  napi_throw_error(env, what, strerror(error));
  return NULL;
}

/** Memory that belongs to no file, and that takes no space until it is used. `address`: the pages to replace, or NULL. */
static void *map_nothing(void *address, size_t length) {
  return mmap(address, length, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANON | MAP_NORESERVE | (address == NULL ? 0 : MAP_FIXED), -1, 0);
}

/** Called when the ArrayBuffer is garbage collected or its thread ends, including by terminate(). */
static void finalize(napi_env env, void *address, void *length) {
  (void)env;
  munmap(address, (size_t)length);
}

#ifndef __APPLE__
/** Never written to, so the kernel backs all of it with a single page of zeros. */
static char zeros[1 << 20];

/**
 * Extends the file with zeros to at least `end` bytes. This also puts the pages into the page cache, which is three times as fast as
 * a page fault for each. Returns an errno, or 0 on success.
 */
static int write_zeros(int file, off_t end) {
  struct stat status;
  if (fstat(file, &status) != 0) return errno;
  for (off_t at = status.st_size; at < end;) {
    size_t rest = (size_t)(end - at);
    ssize_t written = pwrite(file, zeros, rest < sizeof zeros ? rest : sizeof zeros, at);
    if (written < 0 && errno != EINTR) return errno;
    if (written > 0) at += written;
  }
  return 0;
}
#endif

/**
 * Allocates disk space for a window. Without it, a store into a mapped page could raise SIGBUS. Also checks the maximum file size
 * (`ulimit -f`), because exceeding it raises SIGXFSZ. Returns an errno, or 0 on success.
 */
static int preallocate(int file, off_t start, off_t length) {
  struct rlimit limit;
  if (getrlimit(RLIMIT_FSIZE, &limit) == 0 && limit.rlim_cur != RLIM_INFINITY && (rlim_t)(start + length) > limit.rlim_cur) return EFBIG;
#ifdef __APPLE__
  fstore_t store = {.fst_flags = F_ALLOCATEALL, .fst_posmode = F_PEOFPOSMODE, .fst_offset = 0, .fst_length = length};
  if (fcntl(file, F_PREALLOCATE, &store) != 0) return errno;
  return ftruncate(file, start + length) == 0 ? 0 : errno;
#else
  return write_zeros(file, start + length);
#endif
}

/**
 * Creates the mappings of all pages in one call, which is many times cheaper than a page fault for each. Also detects pages that
 * can't be written. Requires Linux 5.14; otherwise does nothing. Returns an errno, or 0 on success.
 */
static int populate(void *address, size_t length) {
#ifdef MADV_POPULATE_WRITE
  if (madvise(address, length, MADV_POPULATE_WRITE) != 0 && errno != EINVAL) return errno;
#else
  (void)address;
  (void)length;
#endif
  return 0;
}

/** Allocates disk space, and maps it at `address`. Returns an errno, or 0 on success. Tries elsewhere first, so that a failure changes nothing. */
static int map_window(void *address, int file, off_t start, size_t length) {
  int error = preallocate(file, start, (off_t)length);
  if (error != 0) return error;
  void *pages = mmap(NULL, length, PROT_READ | PROT_WRITE, MAP_SHARED, file, start);
  if (pages == MAP_FAILED) return errno;
  error = populate(pages, length);
#ifdef __linux__
  if (error == 0 && mremap(pages, length, length, MREMAP_MAYMOVE | MREMAP_FIXED, address) != MAP_FAILED) return 0;
#endif
  munmap(pages, length);
  if (error != 0) return error;
  return mmap(address, length, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_FIXED, file, start) == MAP_FAILED ? errno : 0;
}

/**
 * Moves a descriptor to the highest free number of the table, so that the files that the program opens have the same numbers as
 * without the tracer. Returns the new descriptor, or −1 if there is none above the standard streams.
 */
static int move_up(int file) {
  int moved = -1;
  for (int number = HIGHEST_DESCRIPTOR; moved < 0 && number > STDERR_FILENO && number > file; number--) {
    if (fcntl(number, F_GETFD) < 0) moved = fcntl(file, F_DUPFD_CLOEXEC, number);
  }
  if (moved < 0 && file > STDERR_FILENO) return file;
  close(file);
  return moved;
}

/** Whether the file is still open: the program may have closed it and reused its descriptor. */
static int is_open(const File *file) {
  struct stat status;
  return file->descriptor >= 0 && fstat(file->descriptor, &status) == 0 && status.st_dev == file->device && status.st_ino == file->inode;
}

static void close_file(File *file) {
  if (is_open(file)) close(file->descriptor);
  file->descriptor = -1;
}

/** Called when the thread ends, including by terminate(). */
static void close_files(napi_env env, void *data, void *hint) {
  (void)env;
  (void)hint;
  for (int index = 0; index < MAX_FILES; index++) close_file((File *)data + index);
  free(data);
}

/** Returns the entry of the open file with this descriptor, or an unused entry for −1. NULL if there is none. */
static File *find_file(napi_env env, int descriptor) {
  File *files;
  if (napi_get_instance_data(env, (void **)&files) != napi_ok || files == NULL) return NULL;
  for (int index = 0; index < MAX_FILES; index++) {
    if (!is_open(&files[index])) files[index].descriptor = -1;
    if (files[index].descriptor == descriptor) return &files[index];
  }
  return NULL;
}

/**
 * open(path: string, flags: number): number. Returns a descriptor that child processes don't inherit and that is closed when the
 * thread ends. Throws an error with the system's error text.
 */
static napi_value open_segment(napi_env env, napi_callback_info info) {
  size_t count = 2;
  napi_value arguments[2];
  char path[MAX_PATH_LENGTH];
  size_t path_length;
  int32_t flags;
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) != napi_ok || count < 2 ||
      napi_get_value_string_utf8(env, arguments[0], path, sizeof path, &path_length) != napi_ok || path_length + 1 >= sizeof path ||
      napi_get_value_int32(env, arguments[1], &flags) != napi_ok) {
    return fail(env, "open", EINVAL);
  }
  File *file = find_file(env, -1);
  if (file == NULL) return fail(env, "open", EMFILE);
  int descriptor = open(path, flags | O_CLOEXEC, 0600);
  if (descriptor >= 0) descriptor = move_up(descriptor);
  struct stat status;
  if (descriptor < 0 || fstat(descriptor, &status) != 0) return fail(env, "open", errno);
  *file = (File){.descriptor = descriptor, .device = status.st_dev, .inode = status.st_ino};
  napi_value result;
  return napi_create_int32(env, descriptor, &result) == napi_ok ? result : NULL;
}

/** close(descriptor: number): closes a file of `open`. */
static napi_value close_segment(napi_env env, napi_callback_info info) {
  size_t count = 1;
  napi_value argument;
  int32_t descriptor;
  if (napi_get_cb_info(env, info, &count, &argument, NULL, NULL) != napi_ok || count < 1 ||
      napi_get_value_int32(env, argument, &descriptor) != napi_ok || descriptor < 0) {
    return fail(env, "close", EINVAL);
  }
  File *file = find_file(env, descriptor);
  if (file != NULL) close_file(file);
  return NULL;
}

/** reserve(length: number): ArrayBuffer. `length` is a multiple of the page size. Throws an error with the system's error text. */
static napi_value reserve(napi_env env, napi_callback_info info) {
  size_t count = 1;
  napi_value argument, buffer;
  int64_t length;
  if (napi_get_cb_info(env, info, &count, &argument, NULL, NULL) != napi_ok || napi_get_value_int64(env, argument, &length) != napi_ok) {
    return fail(env, "reserve", EINVAL);
  }
  void *address = map_nothing(NULL, (size_t)length);
  if (address == MAP_FAILED) return fail(env, "reserve", errno);
  if (napi_create_external_arraybuffer(env, address, (size_t)length, finalize, (void *)(size_t)length, &buffer) == napi_ok) return buffer;
  munmap(address, (size_t)length);
  return fail(env, "reserve", ENOTSUP);
}

/**
 * map(memory: ArrayBuffer, descriptor: number, start: number, length: number). `memory` is a result of `reserve`. `start` and `length`
 * are multiples of the page size. Throws an error with the system's error text.
 */
static napi_value map(napi_env env, napi_callback_info info) {
  size_t count = 4, capacity;
  napi_value arguments[4];
  void *address;
  int32_t file;
  int64_t start, length;
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) != napi_ok ||
      napi_get_arraybuffer_info(env, arguments[0], &address, &capacity) != napi_ok ||
      napi_get_value_int32(env, arguments[1], &file) != napi_ok || napi_get_value_int64(env, arguments[2], &start) != napi_ok ||
      napi_get_value_int64(env, arguments[3], &length) != napi_ok || start < 0 || length <= 0 || (size_t)length > capacity) {
    return fail(env, "map", EINVAL);
  }
  int error = map_window(address, file, (off_t)start, (size_t)length);
  return error == 0 ? NULL : fail(env, "map", error);
}

/** unmap(memory: ArrayBuffer): releases the file. Afterwards, stores into `memory` have no effect on it. */
static napi_value unmap(napi_env env, napi_callback_info info) {
  size_t count = 1, capacity;
  napi_value memory;
  void *address;
  if (napi_get_cb_info(env, info, &count, &memory, NULL, NULL) == napi_ok &&
      napi_get_arraybuffer_info(env, memory, &address, &capacity) == napi_ok) {
    map_nothing(address, capacity);
  }
  return NULL;
}

static void export_function(napi_env env, napi_value exports, const char *name, napi_callback callback) {
  napi_value function;
  if (napi_create_function(env, name, NAPI_AUTO_LENGTH, callback, NULL, &function) == napi_ok) {
    napi_set_named_property(env, exports, name, function);
  }
}

NAPI_MODULE_INIT() {
  File *files = calloc(MAX_FILES, sizeof *files);
  if (files == NULL) return exports;
  for (int index = 0; index < MAX_FILES; index++) files[index].descriptor = -1;
  if (napi_set_instance_data(env, files, close_files, NULL) != napi_ok) {
    free(files);
    return exports;
  }
  export_function(env, exports, "open", open_segment);
  export_function(env, exports, "close", close_segment);
  export_function(env, exports, "reserve", reserve);
  export_function(env, exports, "map", map);
  export_function(env, exports, "unmap", unmap);
  export_function(env, exports, "countTurns", count_turns);
  export_function(env, exports, "startWatchdog", start_watchdog);
  export_function(env, exports, "wakeWatchdog", wake_watchdog);
  export_function(env, exports, "takeSamples", take_samples);
  return exports;
}
