// Reads the JavaScript stack without running JavaScript.
//
// Node-API can't do that, so V8's public functions are looked up by their C++ names, which include the types of their parameters.

#include "addon.h"

#include <dlfcn.h>
#include <stdio.h>
#include <string.h>

#define MAX_FRAMES 48
#define MAX_USER_FRAMES 3
#define MAX_SCRIPT_LENGTH 1024
#define MAX_NAME_LENGTH 128
/** `v8::StackTrace::kDetailed | kExposeFramesAcrossSecurityOrigins`: test runners use several contexts. */
#define STACK_OPTIONS 0x17f

/** `v8::Location`, which counts from 0. */
typedef struct {
  int line;
  int column;
} Location;

/** A `v8::Local` is passed as a pointer, which for values is the same as a `napi_value`. */
static struct {
  void *(*current_isolate)(void);
  bool (*in_context)(void *isolate);
  void (*request_interrupt)(void *isolate, void (*callback)(void *, void *), void *data);
  void *(*current_stack)(void *isolate, int limit, int options);
  int (*frame_count)(void *stack);
  void *(*frame)(void *stack, void *isolate, unsigned index);
  Location (*location)(void *frame);
  napi_value (*script)(void *frame);
  napi_value (*source_map)(void *frame);
  napi_value (*function_name)(void *frame);
} v8;

#define BIND(field, name) ((v8.field = dlsym(RTLD_DEFAULT, name)) != NULL)

void *bind_v8(void) {
  bool is_complete = BIND(current_isolate, "_ZN2v87Isolate10GetCurrentEv") &&
                     BIND(in_context, "_ZN2v87Isolate9InContextEv") &&
                     BIND(request_interrupt, "_ZN2v87Isolate16RequestInterruptEPFvPS0_PvES2_") &&
                     BIND(current_stack, "_ZN2v810StackTrace17CurrentStackTraceEPNS_7IsolateEiNS0_17StackTraceOptionsE") &&
                     BIND(frame_count, "_ZNK2v810StackTrace13GetFrameCountEv") &&
                     BIND(frame, "_ZNK2v810StackTrace8GetFrameEPNS_7IsolateEj") &&
                     BIND(location, "_ZNK2v810StackFrame11GetLocationEv") &&
                     BIND(script, "_ZNK2v810StackFrame24GetScriptNameOrSourceURLEv") &&
                     BIND(source_map, "_ZNK2v810StackFrame25GetScriptSourceMappingURLEv") &&
                     BIND(function_name, "_ZNK2v810StackFrame15GetFunctionNameEv");
  return is_complete ? v8.current_isolate() : NULL;
}

void request_interrupt(void *isolate, void (*callback)(void *, void *)) {
  v8.request_interrupt(isolate, callback, NULL);
}

/** Cuts the text at the first separator of the format. */
static void copy_text(napi_env env, napi_value value, char *text, size_t size) {
  if (value == NULL || napi_get_value_string_utf8(env, value, text, size, NULL) != napi_ok) text[0] = '\0';
  text[strcspn(text, "\t\n")] = '\0';
}

static bool starts_with(const char *text, const char *prefix) {
  return strncmp(text, prefix, strlen(prefix)) == 0;
}

static bool is_user_script(const char *script) {
  return (script[0] == '/' || starts_with(script, "file:")) && strstr(script, "/node_modules/") == NULL;
}

static bool is_module_loader(const char *script) {
  return starts_with(script, "node:internal/modules/") || strstr(script, "/node_modules/jest-runtime/") != NULL;
}

size_t describe_stack(napi_env env, void *isolate, const char *tracer_folder, char *text, size_t size) {
  void *stack = v8.in_context(isolate) ? v8.current_stack(isolate, MAX_FRAMES, STACK_OPTIONS) : NULL;
  int count = stack == NULL ? 0 : v8.frame_count(stack);
  char script[MAX_SCRIPT_LENGTH], name[MAX_NAME_LENGTH] = "", callee[MAX_NAME_LENGTH];
  size_t length = 0;
  for (int index = 0, found = 0; index < count && found < MAX_USER_FRAMES; index++) {
    void *frame = v8.frame(stack, isolate, (unsigned)index);
    copy_text(env, v8.script(frame), script, sizeof script);
    if (is_module_loader(script)) break;
    if (starts_with(script, tracer_folder)) continue;
    strcpy(callee, name);
    copy_text(env, v8.function_name(frame), name, sizeof name);
    if (!is_user_script(script)) continue;
    Location at = v8.location(frame);
    int is_compiled = v8.source_map(frame) != NULL;
    int added = snprintf(text + length, size - length, "\t%s\t%d\t%d\t%s\t%s\t%d", script, at.line + 1, at.column + 1, name, callee, is_compiled);
    if (added < 0 || (size_t)added >= size - length) break;
    length += (size_t)added;
    found++;
  }
  return length;
}
