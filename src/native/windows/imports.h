// The functions that are looked up when the addon is loaded.

#pragma once

#include "../system.h"

/** Returns a function that the running executable exports; NULL if there is none. */
void *find_in_node(const char *name);

/** Functions for placeholders, which Windows has since version 10 1803. */
typedef struct {
  void *(*allocate)(HANDLE process, void *address, SIZE_T length, ULONG type, ULONG protection, void *parameters, ULONG count);
  void *(*map_view)(HANDLE section, HANDLE process, void *address, ULONG64 start, SIZE_T length, ULONG type, ULONG protection,
                    void *parameters, ULONG count);
  BOOL (*unmap_view)(void *address, ULONG flags);
} Placeholders;

extern Placeholders placeholders;
