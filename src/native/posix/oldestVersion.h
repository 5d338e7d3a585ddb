// Binds a function of glibc to its oldest version. The default versions of some require glibc 2.32 or 2.34, which many distributions don't have.

#pragma once

#include "../system.h"

#if defined(__GLIBC__) && defined(__x86_64__)
#define OLDEST_VERSION(name) __asm__(".symver " #name "," #name "@GLIBC_2.2.5");
#elif defined(__GLIBC__)
#define OLDEST_VERSION(name) __asm__(".symver " #name "," #name "@GLIBC_2.17");
#else
#define OLDEST_VERSION(name)
#endif
