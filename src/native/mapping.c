// Maps parts of a file into an ArrayBuffer. Data stored in a mapped file is in the page cache, and survives if the process is killed.

#include "addon.h"

/** Called when the ArrayBuffer is garbage collected or its thread ends, including by terminate(). */
static void finalize(napi_env env, void *address, void *memory) {
  (void)env;
  (void)address;
  release_memory(memory);
}

/** reserve(length: number): ArrayBuffer. `length` is a multiple of 64 KiB. */
napi_value reserve(napi_env env, napi_callback_info info) {
  size_t count = 1;
  napi_value argument, buffer;
  int64_t length;
  if (napi_get_cb_info(env, info, &count, &argument, NULL, NULL) != napi_ok || napi_get_value_int64(env, argument, &length) != napi_ok ||
      length <= 0) {
    return fail(env, "reserve", UV_EINVAL);
  }
  Memory *memory;
  void *address;
  int error = reserve_memory((size_t)length, &memory, &address);
  if (error != 0) return fail(env, "reserve", error);
  // Electron allows no external memory.
  if (napi_create_external_arraybuffer(env, address, (size_t)length, finalize, memory, &buffer) != napi_ok) {
    release_memory(memory);
    return fail(env, "reserve", UV_ENOTSUP);
  }
  return napi_wrap(env, buffer, memory, NULL, NULL, NULL) == napi_ok ? buffer : fail(env, "reserve", UV_ENOTSUP);
}

/** Returns the length of a result of `reserve`; 0 for any other value, and after the memory was released. */
static size_t find_memory(napi_env env, napi_value buffer, Memory **memory) {
  size_t capacity;
  void *address;
  bool is_found = napi_get_arraybuffer_info(env, buffer, &address, &capacity) == napi_ok && napi_unwrap(env, buffer, (void **)memory) == napi_ok;
  return is_found ? capacity : 0;
}

/** map(memory: ArrayBuffer, descriptor: number, start: number, length: number). `start` and `length` are multiples of 64 KiB. */
napi_value map(napi_env env, napi_callback_info info) {
  size_t count = 4;
  napi_value arguments[4];
  Memory *memory;
  int32_t file;
  int64_t start, length;
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) != napi_ok || napi_get_value_int32(env, arguments[1], &file) != napi_ok ||
      napi_get_value_int64(env, arguments[2], &start) != napi_ok || napi_get_value_int64(env, arguments[3], &length) != napi_ok ||
      start < 0 || length <= 0 || (size_t)length > find_memory(env, arguments[0], &memory)) {
    return fail(env, "map", UV_EINVAL);
  }
  int error = map_file(memory, file, (uint64_t)start, (size_t)length);
  return error == 0 ? NULL : fail(env, "map", error);
}

/** unmap(memory: ArrayBuffer): releases the file. Afterwards, stores into `memory` have no effect on it. */
napi_value unmap(napi_env env, napi_callback_info info) {
  size_t count = 1;
  napi_value buffer;
  Memory *memory;
  if (napi_get_cb_info(env, info, &count, &buffer, NULL, NULL) == napi_ok && find_memory(env, buffer, &memory) > 0) unmap_file(memory);
  return NULL;
}
