// What differs between operating systems. The folders posix/ and windows/ implement it. Errors are those of libuv, and 0 is success.

#pragma once

#define NAPI_VERSION 8
#define _GNU_SOURCE
// With these, the headers declare their functions as imported on Windows.
#define BUILDING_NODE_EXTENSION
#define USING_UV_SHARED 1

#include <uv.h>

#include <node_api.h>
#include <stdbool.h>
#include <stdint.h>

// process.c

/** The first descriptor table of a Linux process has 64 entries. To enlarge it, the kernel blocks the process for 10 to 50 ms. */
#define HIGHEST_DESCRIPTOR 63

/** To be called before any function of Node.js. Returns false if the addon can't work in this process. */
bool bind_system(void);

/**
 * Moves a descriptor to the highest free number up to HIGHEST_DESCRIPTOR, so that the files that the program opens have the same
 * numbers as without the tracer. Returns the new descriptor. If there is none above the standard streams, closes it and returns an error.
 */
int move_up(uv_file file);

/** Starts a thread that gets none of the program's signals. Returns false if that fails. */
bool start_thread(uv_thread_t *thread, uv_thread_cb run, void *data);

/** Names the calling thread, where the launcher can read such names. */
void name_thread(const char *name);

bool is_absolute_path(const char *path);

/** Replaces the separators of a path by `/`. */
void use_slashes(char *path);

// scheduling.c

/** Since the start of a thread: its time on a CPU, and in the queue for one. `waited_ns` stays 0 where the system does not tell. */
typedef struct {
  uint64_t ran_ns, waited_ns;
} ThreadTimes;

/** Updates `times` for the calling thread. Returns false if they are unknown. */
bool read_thread_times(ThreadTimes *times);

/** From now on, notes when the process continues after a stop. A listener of the program for SIGCONT wins. */
void catch_continues(void);

/** The `uv_hrtime` at which that has last happened, or 0. */
uint64_t continued_ns(void);

/** A clock that stands still while the machine sleeps. On macOS and Windows, `uv_hrtime` goes on. */
uint64_t awake_ns(void);

// memory.c

/** A range of addresses whose pages can be replaced. It can be written to at any time, and takes no memory until then. */
typedef struct Memory Memory;

int reserve_memory(size_t capacity, Memory **memory, void **address);

/** Allocates disk space for a part of a file, and maps it at the start of the range. After an error, the previous pages are still there. */
int map_file(Memory *memory, uv_file file, uint64_t start, size_t length);

/** Replaces all pages by zeros. The file can then be truncated and deleted, which Windows refuses while it is mapped. */
void unmap_file(Memory *memory);

void release_memory(Memory *memory);

// engine.c

/** `v8::Location`, which counts from 0. */
typedef struct {
  int line;
  int column;
} Location;

/** The functions of V8 that read a stack, which Node-API can't do. A `v8::Local` is a pointer, which for values is a `napi_value`. */
typedef struct {
  void *(*current_isolate)(void);
  bool (*in_context)(void *isolate);
  /** From any thread: makes the isolate call back at its next function call or loop iteration. The callback must not run JavaScript. */
  void (*request_interrupt)(void *isolate, void (*callback)(void *isolate, void *data), void *data);
  void *(*current_stack)(void *isolate, int limit, int options);
  int (*frame_count)(void *stack);
  void *(*frame)(void *stack, void *isolate, unsigned index);
  Location (*location)(void *frame);
  napi_value (*script)(void *frame);
  napi_value (*source_map)(void *frame);
  napi_value (*function_name)(void *frame);
} Engine;

extern Engine v8;

/** Looks the functions of `v8` up by their C++ names, which include the types of their parameters. Returns false if one is missing. */
bool bind_v8(void);
