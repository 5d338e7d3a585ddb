// Maps files at a fixed address on Windows. While pages are replaced, a placeholder keeps other threads from taking their address.

#include "imports.h"

#include <stdlib.h>

/** A part of a file. `section` is NULL if there is none. */
typedef struct {
  HANDLE section;
  uint64_t start;
  size_t length;
} View;

/** The range consists of the view, and of private pages after it. */
struct Memory {
  char *address;
  size_t capacity;
  View view;
};

static int last_error(void) {
  return uv_translate_sys_error((int)GetLastError());
}

static bool commit(char *address, size_t length) {
  return placeholders.allocate(NULL, address, length, MEM_RESERVE | MEM_COMMIT | MEM_REPLACE_PLACEHOLDER, PAGE_READWRITE, NULL, 0) != NULL;
}

/** Turns the range into one placeholder. Returns its view, whose section is still open. */
static View clear(Memory *memory) {
  View view = memory->view;
  size_t rest = memory->capacity - view.length;
  if (view.length > 0) placeholders.unmap_view(memory->address, MEM_PRESERVE_PLACEHOLDER);
  if (rest > 0) VirtualFree(memory->address + view.length, rest, MEM_RELEASE | MEM_PRESERVE_PLACEHOLDER);
  if (view.length > 0 && rest > 0) VirtualFree(memory->address, memory->capacity, MEM_RELEASE | MEM_COALESCE_PLACEHOLDERS);
  memory->view = (View){0};
  return view;
}

/** Replaces the placeholder by a view and private pages. After an error, it is still one placeholder. */
static int place(Memory *memory, View view) {
  size_t rest = memory->capacity - view.length;
  bool is_split = view.length > 0 && rest > 0;
  if (is_split && !VirtualFree(memory->address, view.length, MEM_RELEASE | MEM_PRESERVE_PLACEHOLDER)) return last_error();
  if (view.length > 0 && placeholders.map_view(view.section, GetCurrentProcess(), memory->address, view.start, view.length,
                                               MEM_REPLACE_PLACEHOLDER, PAGE_READWRITE, NULL, 0) == NULL) {
    int error = last_error();
    if (is_split) VirtualFree(memory->address, memory->capacity, MEM_RELEASE | MEM_COALESCE_PLACEHOLDERS);
    return error;
  }
  memory->view = view;
  // These pages were committed a moment ago, so the system has room for them.
  if (rest > 0) commit(memory->address + view.length, rest);
  return 0;
}

static void close_view(View view) {
  if (view.section != NULL) CloseHandle(view.section);
}

int reserve_memory(size_t capacity, Memory **memory, void **address) {
  *address = placeholders.allocate(NULL, NULL, capacity, MEM_RESERVE | MEM_RESERVE_PLACEHOLDER, PAGE_NOACCESS, NULL, 0);
  if (*address == NULL) return last_error();
  *memory = commit(*address, capacity) ? malloc(sizeof **memory) : NULL;
  if (*memory == NULL) {
    VirtualFree(*address, 0, MEM_RELEASE);
    return UV_ENOMEM;
  }
  **memory = (Memory){.address = *address, .capacity = capacity};
  return 0;
}

/** On a network share, readers need not see what is stored in a view, and a store raises an exception if the connection is lost. */
static bool is_remote(HANDLE file) {
  FILE_REMOTE_PROTOCOL_INFO protocol;
  return GetFileInformationByHandleEx(file, FileRemoteProtocolInfo, &protocol, sizeof protocol);
}

int map_file(Memory *memory, uv_file file, uint64_t start, size_t length) {
  HANDLE handle = uv_get_osfhandle(file);
  // With this value, the section would belong to the paging file.
  if (handle == INVALID_HANDLE_VALUE) return UV_EBADF;
  if (is_remote(handle)) return UV_ENOTSUP;
  // Extends the file, and fails if the disk is full.
  uint64_t end = start + length;
  View view = {CreateFileMappingW(handle, NULL, PAGE_READWRITE, (DWORD)(end >> 32), (DWORD)end, NULL), start, length};
  if (view.section == NULL) return last_error();
  View previous = clear(memory);
  int error = place(memory, view);
  close_view(error == 0 ? previous : view);
  if (error != 0 && place(memory, previous) != 0) {
    close_view(previous);
    place(memory, (View){0});
  }
  return error;
}

void unmap_file(Memory *memory) {
  close_view(clear(memory));
  place(memory, (View){0});
}

void release_memory(Memory *memory) {
  close_view(clear(memory));
  VirtualFree(memory->address, 0, MEM_RELEASE);
  free(memory);
}
