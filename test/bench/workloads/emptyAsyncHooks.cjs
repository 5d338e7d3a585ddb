// Preload script with four empty async_hooks, the minimum cost of a tracer that is based on them.
const noop = () => {};
require('node:async_hooks').createHook({ init: noop, before: noop, after: noop, promiseResolve: noop }).enable();
