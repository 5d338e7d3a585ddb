// Each stream changes its state with an event, and the collector takes it before the tracer's next reading. Needs --expose-gc.
import { once } from 'node:events';
import fs from 'node:fs';
import { Readable } from 'node:stream';
import { setImmediate, setTimeout } from 'node:timers/promises';

const openLate = (...args) => setTimeout(50).then(() => fs.open(...args));

async function open() {
  await once(fs.createWriteStream('log.txt', { fs: { ...fs, open: openLate } }), 'open'); // stream: A stream (WriteStream) has its file open.
}

async function readTwice() {
  const stream = new Readable({ read() {} });
  for (const text of ['first', 'second']) {
    stream.push(text);
    await setTimeout(50);
    stream.read();
  }
}

for (const change of [open, readTwice]) {
  await change();
  await setImmediate();
  globalThis.gc();
}
process.exitCode = 1;
