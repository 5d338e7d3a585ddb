// Each stream changes its state with an event or a call, and the collector takes it before the tracer's next reading. Needs --expose-gc.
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

// Its history is full before the last read.
async function readOften() {
  let source;
  const stream = new ReadableStream({ start: (controller) => void (source = controller) });
  for (let round = 0; round < 30; round++) {
    source.enqueue('text');
    if (round === 29) await setTimeout(50);
    const reader = stream.getReader();
    await reader.read();
    reader.releaseLock();
  }
}

for (const change of [open, readTwice, readOften]) {
  await change();
  await setImmediate();
  globalThis.gc();
}
process.exitCode = 1;
