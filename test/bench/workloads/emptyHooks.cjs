// Preload script with the hooks that the level `full` needs, all empty: the floor of its cost.
const noop = () => {};
require('node:async_hooks').createHook({ init: noop, before: noop, after: noop, trackPromises: false }).enable();
require('node:v8').promiseHooks.createHook({ init: noop, before: noop, after: noop, settled: noop });
