// Opens segment files, and closes them when their thread ends.
//
// All calls go through libuv: on Windows, descriptors belong to the C runtime inside of Node.js, and paths need a conversion.

#include "addon.h"

#include <stdlib.h>

/** The current segment of the thread and, while it rotates, the next one. */
#define MAX_FILES 2

/** An open file. `descriptor` is −1 after it was closed. */
typedef struct {
  uv_file descriptor;
  uint64_t device, inode;
} File;

static int identify(uv_file descriptor, File *file) {
  uv_fs_t request;
  int error = uv_fs_fstat(NULL, &request, descriptor, NULL);
  if (error == 0) *file = (File){.descriptor = descriptor, .device = request.statbuf.st_dev, .inode = request.statbuf.st_ino};
  uv_fs_req_cleanup(&request);
  return error;
}

/** Whether the file is still open: the program may have closed it and reused its descriptor. */
static bool is_open(const File *file) {
  File current;
  return file->descriptor >= 0 && identify(file->descriptor, &current) == 0 && current.device == file->device && current.inode == file->inode;
}

static void close_descriptor(uv_file descriptor) {
  uv_fs_t request;
  uv_fs_close(NULL, &request, descriptor, NULL);
  uv_fs_req_cleanup(&request);
}

static void close_file(File *file) {
  if (is_open(file)) close_descriptor(file->descriptor);
  file->descriptor = -1;
}

/** Called when the thread ends, including by terminate(). */
static void close_files(napi_env env, void *data, void *hint) {
  (void)env;
  (void)hint;
  for (int index = 0; index < MAX_FILES; index++) close_file((File *)data + index);
  free(data);
}

bool prepare_files(napi_env env) {
  File *files = calloc(MAX_FILES, sizeof *files);
  if (files == NULL) return false;
  for (int index = 0; index < MAX_FILES; index++) files[index].descriptor = -1;
  if (napi_set_instance_data(env, files, close_files, NULL) == napi_ok) return true;
  free(files);
  return false;
}

/** Returns the entry of the open file with this descriptor, or an unused entry for −1. NULL if there is none. */
static File *find_file(napi_env env, uv_file descriptor) {
  File *files;
  if (napi_get_instance_data(env, (void **)&files) != napi_ok || files == NULL) return NULL;
  for (int index = 0; index < MAX_FILES; index++) {
    if (!is_open(&files[index])) files[index].descriptor = -1;
    if (files[index].descriptor == descriptor) return &files[index];
  }
  return NULL;
}

static int open_file(const char *path, int flags, File *file) {
  uv_fs_t request;
  int descriptor = uv_fs_open(NULL, &request, path, flags, 0600, NULL);
  uv_fs_req_cleanup(&request);
  if (descriptor >= 0) descriptor = move_up(descriptor);
  if (descriptor < 0) return descriptor;
  int error = identify(descriptor, file);
  if (error != 0) close_descriptor(descriptor);
  return error;
}

/** open(path: string, flags: number): number. Returns a descriptor that child processes don't inherit. */
napi_value open_segment(napi_env env, napi_callback_info info) {
  size_t count = 2, path_length;
  napi_value arguments[2], result;
  char path[MAX_PATH_LENGTH];
  int32_t flags;
  if (napi_get_cb_info(env, info, &count, arguments, NULL, NULL) != napi_ok ||
      napi_get_value_string_utf8(env, arguments[0], path, sizeof path, &path_length) != napi_ok || path_length + 1 >= sizeof path ||
      napi_get_value_int32(env, arguments[1], &flags) != napi_ok) {
    return fail(env, "open", UV_EINVAL);
  }
  File *file = find_file(env, -1);
  int error = file == NULL ? UV_EMFILE : open_file(path, flags, file);
  if (error != 0) return fail(env, "open", error);
  return napi_create_int32(env, file->descriptor, &result) == napi_ok ? result : NULL;
}

/** close(descriptor: number): closes a file of `open`. */
napi_value close_segment(napi_env env, napi_callback_info info) {
  size_t count = 1;
  napi_value argument;
  int32_t descriptor;
  if (napi_get_cb_info(env, info, &count, &argument, NULL, NULL) != napi_ok || napi_get_value_int32(env, argument, &descriptor) != napi_ok ||
      descriptor < 0) {
    return fail(env, "close", UV_EINVAL);
  }
  File *file = find_file(env, descriptor);
  if (file != NULL) close_file(file);
  return NULL;
}
