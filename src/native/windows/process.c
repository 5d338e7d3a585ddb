// Descriptors, threads and paths on Windows.

#include "../system.h"

#include <string.h>

/** Returns the lowest free descriptor, as a copy of `handle`; −1 if there is none. */
static uv_file duplicate(HANDLE handle) {
  HANDLE process = GetCurrentProcess(), copy;
  if (!DuplicateHandle(process, handle, process, &copy, 0, FALSE, DUPLICATE_SAME_ACCESS)) return -1;
  uv_file file = uv_open_osfhandle(copy);
  if (file < 0) CloseHandle(copy);
  return file;
}

static void close_descriptor(uv_file file) {
  uv_fs_t request;
  uv_fs_close(NULL, &request, file, NULL);
  uv_fs_req_cleanup(&request);
}

/** Node.js exports no `dup2`, so this takes all free descriptors and keeps the last one. libuv never closes those of the standard streams. */
int move_up(uv_file file) {
  uv_file taken[HIGHEST_DESCRIPTOR + 1] = {file};
  int last = 0;
  while (last < HIGHEST_DESCRIPTOR && taken[last] < HIGHEST_DESCRIPTOR) {
    uv_file next = duplicate(uv_get_osfhandle(file));
    if (next > HIGHEST_DESCRIPTOR) close_descriptor(next);
    if (next < 0 || next > HIGHEST_DESCRIPTOR) break;
    taken[++last] = next;
  }
  for (int index = 0; index < last; index++) close_descriptor(taken[index]);
  return taken[last];
}

bool start_thread(uv_thread_t *thread, uv_thread_cb run, void *data) {
  return uv_thread_create(thread, run, data) == 0;
}

void name_thread(const char *name) {
  (void)name;
}

bool is_absolute_path(const char *path) {
  const char *after_drive = path[0] != '\0' && path[1] == ':' ? path + 2 : path;
  return after_drive[0] == '/' || after_drive[0] == '\\';
}

void use_slashes(char *path) {
  for (char *at = strchr(path, '\\'); at != NULL; at = strchr(at, '\\')) *at = '/';
}
