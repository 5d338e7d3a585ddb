// Finds V8's functions on Linux and macOS, whose C++ ABI returns a `v8::Local` as C returns a pointer.

#include "oldestVersion.h"

#include <dlfcn.h>

OLDEST_VERSION(dlsym)

Engine v8;

#define BIND(field, name) ((v8.field = dlsym(RTLD_DEFAULT, name)) != NULL)

bool bind_v8(void) {
  return BIND(current_isolate, "_ZN2v87Isolate10GetCurrentEv") &&
         BIND(in_context, "_ZN2v87Isolate9InContextEv") &&
         BIND(request_interrupt, "_ZN2v87Isolate16RequestInterruptEPFvPS0_PvES2_") &&
         BIND(current_stack, "_ZN2v810StackTrace17CurrentStackTraceEPNS_7IsolateEiNS0_17StackTraceOptionsE") &&
         BIND(frame_count, "_ZNK2v810StackTrace13GetFrameCountEv") &&
         BIND(frame, "_ZNK2v810StackTrace8GetFrameEPNS_7IsolateEj") &&
         BIND(location, "_ZNK2v810StackFrame11GetLocationEv") &&
         BIND(script, "_ZNK2v810StackFrame24GetScriptNameOrSourceURLEv") &&
         BIND(source_map, "_ZNK2v810StackFrame25GetScriptSourceMappingURLEv") &&
         BIND(function_name, "_ZNK2v810StackFrame15GetFunctionNameEv");
}
