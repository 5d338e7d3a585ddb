// A thread that changes a number shortly after JavaScript has asked for it. Probes compare that number, which is cheaper than the clock.

#include "addon.h"

#include <stdlib.h>

typedef struct {
  napi_env env;
  napi_ref buffer;
  /** Written only by the thread. */
  volatile int32_t *count;
  uint64_t tick_ns;
  uv_thread_t thread;
  uv_mutex_t lock;
  uv_cond_t changed;
  /** Guarded by `lock`. */
  bool is_requested, is_parked, is_stopped;
} Ticks;

/** Ticks regularly while each tick is followed by a request. That takes half as many wake-ups as sleeping in between. */
static void run(void *data) {
  Ticks *ticks = data;
  name_thread("trace ticks");
  uv_mutex_lock(&ticks->lock);
  while (!ticks->is_stopped) {
    // A tick that comes early costs only a reading of the clock.
    uv_cond_timedwait(&ticks->changed, &ticks->lock, ticks->tick_ns);
    ticks->is_parked = !ticks->is_requested;
    ticks->is_requested = false;
    *ticks->count = (*ticks->count + 1) & 0x1fffffff;
    while (ticks->is_parked && !ticks->is_stopped) uv_cond_wait(&ticks->changed, &ticks->lock);
  }
  uv_mutex_unlock(&ticks->lock);
}

/** Waits for the thread, because a worker unloads the addon when it ends. */
static void stop(void *data) {
  Ticks *ticks = data;
  uv_mutex_lock(&ticks->lock);
  ticks->is_stopped = true;
  uv_mutex_unlock(&ticks->lock);
  uv_cond_signal(&ticks->changed);
  uv_thread_join(&ticks->thread);
  uv_cond_destroy(&ticks->changed);
  uv_mutex_destroy(&ticks->lock);
  napi_delete_reference(ticks->env, ticks->buffer);
  free(ticks);
}

static napi_value request_tick(napi_env env, napi_callback_info info) {
  Ticks *ticks;
  if (napi_get_cb_info(env, info, NULL, NULL, NULL, (void **)&ticks) != napi_ok) return NULL;
  uv_mutex_lock(&ticks->lock);
  bool was_parked = ticks->is_parked;
  ticks->is_requested = true;
  ticks->is_parked = false;
  uv_mutex_unlock(&ticks->lock);
  if (was_parked) uv_cond_signal(&ticks->changed);
  return NULL;
}

/** startTicks(count: ArrayBuffer, tickNs: number): see `TurnCounter` in mapping.ts. */
napi_value start_ticks(napi_env env, napi_callback_info info) {
  size_t count = 2, bytes;
  napi_value arguments[2], result;
  Ticks *ticks = calloc(1, sizeof *ticks);
  if (ticks != NULL && napi_get_cb_info(env, info, &count, arguments, NULL, NULL) == napi_ok &&
      napi_get_arraybuffer_info(env, arguments[0], (void **)&ticks->count, &bytes) == napi_ok && bytes >= sizeof *ticks->count &&
      napi_get_value_int64(env, arguments[1], (int64_t *)&ticks->tick_ns) == napi_ok &&
      napi_create_function(env, "requestTick", NAPI_AUTO_LENGTH, request_tick, ticks, &result) == napi_ok &&
      napi_create_reference(env, arguments[0], 1, &ticks->buffer) == napi_ok && uv_mutex_init(&ticks->lock) == 0 &&
      uv_cond_init(&ticks->changed) == 0 && start_thread(&ticks->thread, run, ticks)) {
    ticks->env = env;
    napi_add_env_cleanup_hook(env, stop, ticks);
    return result;
  }
  free(ticks);
  return NULL;
}
