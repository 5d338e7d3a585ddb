// Binds the addon to the executable that has loaded it.
//
// An import library would name the file `node.exe`. Under another name, Windows would load a second Node.js, or none.
// The compiler calls an imported function `f` through the pointer `__imp_f`, so this file defines and fills those pointers.

#include "imports.h"

/** The linker reports a function that is missing here. */
#define NODE_FUNCTIONS(X) \
  X(napi_add_async_cleanup_hook) X(napi_add_env_cleanup_hook) X(napi_call_function) X(napi_close_handle_scope) \
  X(napi_create_external_arraybuffer) X(napi_create_function) X(napi_create_int32) X(napi_create_int64) X(napi_create_reference) \
  X(napi_create_string_utf8) X(napi_delete_reference) X(napi_get_and_clear_last_exception) X(napi_get_arraybuffer_info) \
  X(napi_get_cb_info) X(napi_get_instance_data) X(napi_get_reference_value) X(napi_get_uv_event_loop) X(napi_get_value_bigint_uint64) \
  X(napi_get_value_int32) X(napi_get_value_int64) X(napi_get_value_string_utf8) X(napi_open_handle_scope) \
  X(napi_remove_async_cleanup_hook) X(napi_set_instance_data) X(napi_set_named_property) X(napi_throw_error) X(napi_unwrap) \
  X(napi_wrap) X(uv_buf_init) X(uv_check_init) X(uv_check_start) X(uv_close) X(uv_cond_init) X(uv_cond_signal) X(uv_cond_wait) \
  X(uv_fs_close) X(uv_fs_fstat) X(uv_fs_open) X(uv_fs_rename) X(uv_fs_req_cleanup) X(uv_fs_unlink) X(uv_fs_write) X(uv_get_osfhandle) \
  X(uv_hrtime) X(uv_metrics_idle_time) X(uv_metrics_info) X(uv_mutex_init) X(uv_mutex_lock) X(uv_mutex_unlock) X(uv_open_osfhandle) \
  X(uv_prepare_init) X(uv_prepare_start) X(uv_sleep) X(uv_strerror_r) X(uv_timer_init) X(uv_timer_start) X(uv_translate_sys_error) \
  X(uv_cond_destroy) X(uv_cond_timedwait) X(uv_mutex_destroy) X(uv_thread_create) X(uv_thread_join) X(uv_unref)

#define DEFINE_POINTER(name) void *__imp_##name;
NODE_FUNCTIONS(DEFINE_POINTER)

Placeholders placeholders;

void *find_in_node(const char *name) {
  return (void *)GetProcAddress(GetModuleHandleW(NULL), name);
}

static void *find_in_windows(const char *name) {
  return (void *)GetProcAddress(GetModuleHandleW(L"kernelbase.dll"), name);
}

/** Each thread stores the same values. */
bool bind_system(void) {
#define BIND_POINTER(name) if ((__imp_##name = find_in_node(#name)) == NULL) return false;
  NODE_FUNCTIONS(BIND_POINTER)
  return (placeholders.allocate = find_in_windows("VirtualAlloc2")) != NULL &&
         (placeholders.map_view = find_in_windows("MapViewOfFile3")) != NULL &&
         (placeholders.unmap_view = find_in_windows("UnmapViewOfFileEx")) != NULL;
}
