// The entry point of the addon: exports its functions.

#include "addon.h"

static void export_function(napi_env env, napi_value exports, const char *name, napi_callback callback) {
  napi_value function;
  if (napi_create_function(env, name, NAPI_AUTO_LENGTH, callback, NULL, &function) == napi_ok) {
    napi_set_named_property(env, exports, name, function);
  }
}

/** Exports nothing if the addon can't work. */
NAPI_MODULE_INIT() {
  if (!bind_system() || !prepare_files(env)) return exports;
  export_function(env, exports, "open", open_segment);
  export_function(env, exports, "close", close_segment);
  export_function(env, exports, "reserve", reserve);
  export_function(env, exports, "map", map);
  export_function(env, exports, "unmap", unmap);
  export_function(env, exports, "countTurns", count_turns);
  export_function(env, exports, "startTicks", start_ticks);
  export_function(env, exports, "refreshTimes", refresh_times);
  export_function(env, exports, "takeTimes", take_times);
  export_function(env, exports, "watchContinues", watch_continues);
  export_function(env, exports, "sinceContinued", since_continued);
  export_function(env, exports, "takeSleep", take_sleep);
  export_function(env, exports, "watchStops", watch_stops);
  export_function(env, exports, "startWatchdog", start_watchdog);
  export_function(env, exports, "wakeWatchdog", wake_watchdog);
  export_function(env, exports, "takeSamples", take_samples);
  export_function(env, exports, "takeTickSamples", take_tick_samples);
  return exports;
}
