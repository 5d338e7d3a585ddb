// The functions that the addon exports, and what their files share.

#pragma once

#include "system.h"

#define MAX_PATH_LENGTH 4096

/** Throws an error whose code is `what`, with the text of a libuv error. Returns NULL. */
static inline napi_value fail(napi_env env, const char *what, int error) {
  char text[128];
  napi_throw_error(env, what, uv_strerror_r(error, text, sizeof text));
  return NULL;
}

/** Makes room for the files of the calling thread. Returns false if that fails. */
bool prepare_files(napi_env env);

/** In an interrupt: writes the fields that describe the current stack (see model/contract/stackSamples.ts), and returns their length. */
size_t describe_stack(napi_env env, void *isolate, const char *tracer_folder, const char *included, char *text, size_t size);

/** To be called at the start of a turn of the event loop. */
void refresh_thread_times(void);

napi_value open_segment(napi_env env, napi_callback_info info);
napi_value close_segment(napi_env env, napi_callback_info info);
napi_value reserve(napi_env env, napi_callback_info info);
napi_value map(napi_env env, napi_callback_info info);
napi_value unmap(napi_env env, napi_callback_info info);
napi_value count_turns(napi_env env, napi_callback_info info);
napi_value start_ticks(napi_env env, napi_callback_info info);
napi_value refresh_times(napi_env env, napi_callback_info info);
napi_value take_times(napi_env env, napi_callback_info info);
napi_value watch_continues(napi_env env, napi_callback_info info);
napi_value since_continued(napi_env env, napi_callback_info info);
napi_value take_sleep(napi_env env, napi_callback_info info);
napi_value watch_stops(napi_env env, napi_callback_info info);
napi_value start_watchdog(napi_env env, napi_callback_info info);
napi_value wake_watchdog(napi_env env, napi_callback_info info);
napi_value take_samples(napi_env env, napi_callback_info info);
napi_value take_tick_samples(napi_env env, napi_callback_info info);
