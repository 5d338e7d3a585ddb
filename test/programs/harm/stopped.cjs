// Waits in the given state until the file `sent` says that it has got its signal, and then prints that it still runs.
const { spawn, spawnSync } = require('node:child_process');
const fs = require('node:fs');
const [state, handled] = process.argv.slice(2);

const print = (text) => fs.writeSync(1, `${text}\n`);
const cell = new Int32Array(new SharedArrayBuffer(4));
const goOn = () => {
  print('went on');
  process.exit(0);
};
const states = {
  idle: () => fs.watch('.', (_event, name) => name === 'sent' && goOn()),
  computing() {
    while (!fs.existsSync('sent'));
    goOn();
  },
  sleeping() {
    while (!fs.existsSync('sent')) Atomics.wait(cell, 0, 0, 20);
    goOn();
  },
  spawning() {
    spawnSync('sh', ['-c', 'until [ -e sent ]; do sleep 0.02; done']);
    goOn();
  },
  'idle beside a worker'() {},
  'idle beside a child'() {},
  'idle with async hooks'() {
    require('node:async_hooks').createHook({ init: () => fs.existsSync('sent') && print('hook') }).enable();
  },
};

if (handled) {
  process.on(handled, () => {
    print('handled');
    process.exit(3);
  });
  states.idle = () => {};
}
if (state.endsWith('worker')) {
  const source = "const fs = require('fs'); setInterval(() => fs.existsSync('sent') && fs.writeSync(1, 'worker'), 10);";
  new (require('node:worker_threads').Worker)(source, { eval: true });
}
if (state.endsWith('child')) spawn('cat');
// The tracer takes a snapshot only while a call waits, and only after the first second.
void (async () => await new Promise((resolve) => setTimeout(resolve, 60_000)))();
setTimeout(() => {
  print(process.pid);
  states[state]();
}, 1100);
