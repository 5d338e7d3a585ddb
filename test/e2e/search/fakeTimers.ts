// A test that fails if a file operation takes longer than fifty turns of its fake timers.

export const fakeTimerFiles: Readonly<Record<string, string>> = {
  'app.cjs': `const clock = require('vitest'), fs = require('node:fs'), assert = require('node:assert'); let hasRetried = false;
    fs.access('.', () => setTimeout(() => (hasRetried = true), 1000));
    (async () => { for (let turn = 0; turn < 50; turn++) await clock.advance(); assert(hasRetried); })();`,
  // As in Vitest, the runner's clock waits for a real callback each time that it is advanced.
  'node_modules/vitest/index.js': `const timers = [];
    globalThis.setTimeout = (callback) => timers.push(callback);
    exports.advance = () => new Promise((done) => setImmediate(() => done(timers.shift()?.())));`,
};
