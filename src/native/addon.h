// What the files of the addon share.

#define NAPI_VERSION 8
#define _GNU_SOURCE

#include <node_api.h>
#include <stdbool.h>

#if defined(__GLIBC__) && defined(__x86_64__)
#define OLDEST_VERSION(name) __asm__(".symver " #name "," #name "@GLIBC_2.2.5")
#elif defined(__GLIBC__)
#define OLDEST_VERSION(name) __asm__(".symver " #name "," #name "@GLIBC_2.17")
#endif

// The default versions of these functions require glibc 2.32 or 2.34, which many distributions don't have.
#ifdef OLDEST_VERSION
OLDEST_VERSION(dlsym);
OLDEST_VERSION(pthread_create);
OLDEST_VERSION(pthread_detach);
OLDEST_VERSION(pthread_sigmask);
#endif

#define MAX_PATH_LENGTH 4096

/** Returns the isolate of the calling thread; NULL if this V8 lacks one of the functions that stacks.c needs. */
void *bind_v8(void);

/** From any thread: makes the isolate call back at its next function call or loop iteration. The callback must not run JavaScript. */
void request_interrupt(void *isolate, void (*callback)(void *isolate, void *data));

/** In an interrupt: writes the fields that describe the current stack (see model/contract/stackSamples.ts), and returns their length. */
size_t describe_stack(napi_env env, void *isolate, const char *tracer_folder, char *text, size_t size);

napi_value count_turns(napi_env env, napi_callback_info info);
napi_value start_watchdog(napi_env env, napi_callback_info info);
napi_value wake_watchdog(napi_env env, napi_callback_info info);
napi_value take_samples(napi_env env, napi_callback_info info);
