// The least that level `full` has to do: be notified of requests, promises and callbacks. Records nothing.
const { createHook } = require('node:async_hooks');
const { promiseHooks } = require('node:v8');
require('./requestTimes.cjs');

promiseHooks.createHook({ init() {}, settled() {}, before() {}, after() {} });
createHook({ trackPromises: false, init() {}, before() {}, after() {} }).enable();
