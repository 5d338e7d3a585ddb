// Ends by itself. Each comment is an entry of what is left.
import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { PassThrough, Readable, Writable } from 'node:stream';
import { setImmediate } from 'node:timers/promises';
import { each, entries, transaction } from 'library';

const unread = new PassThrough(); // stream: A stream (PassThrough) has unread data and no reader.
unread.write('text');
const paused = new Readable({ read() {} }); // stream: A stream (Readable) has unread data, and is paused.
paused.on('data', () => {}).pause();
paused.push('text');
new Writable({ write() {} }).write('text'); // stream: A stream (Writable) has not completed a write.
new Writable({ write: (_chunk, _encoding, done) => done() }).write('text'); // stream: A stream (Writable) was written to, and not ended.
await once(createWriteStream('log.txt'), 'open'); // stream: A stream (WriteStream) has its file open.
entries().on('entry', () => {}); // stream: A stream (Readable) has unread data and no reader.

export const bus = new EventEmitter();
for (let round = 0; round < 5; round++) {
  bus.on('change', () => {}); // listeners: 5 listeners for "change" on EventEmitter are left, added here.
  setInterval(() => {}, 1e6).unref(); // timers: 5 intervals from this line are running.
  await setImmediate();
}

await transaction(async () => await setImmediate()); // dropped-promise: transaction returned at the first await of this callback, and only passed its promise back.
each([1, 2], async () => await setImmediate()); // dropped-promise: each ignored the promise that this callback returned, and did not wait for it.

async function* pages() {
  yield 1; // generator: The generator pages is suspended here.
}
await pages().next();

const lock = { acquire: async () => {}, release() {} };
async function update(isValid) {
  await lock.acquire(); // lock: update has ended, but the resource that it acquired with lock.acquire() has not been released for …
  if (isValid) lock.release();
}
await update(false);

const starter = "require('child_process').spawn(process.execPath, ['-e', 'setTimeout(() => {}, 1000)'], { stdio: 'inherit', detached: true }).unref()";
await once(spawn(process.execPath, ['-e', starter]), 'close'); // child: The child process … ended after …, but its pipes closed only after …

const timeout = setTimeout(() => {}, 1e6);
(function cancel() {
  clearTimeout(timeout);
})();

const source = new ReadableStream({ start: (controller) => void (controller.enqueue('text'), controller.close()) });
const [kept] = source.tee(); // stream: A stream (ReadableStream) has unread data and no reader.
await Array.fromAsync(kept);
await new WritableStream().getWriter().write('text'); // stream: A stream (WritableStream) was written to, and not ended.
void new WritableStream({ write: () => new Promise(() => {}) }).getWriter().write('text'); // stream: A stream (WritableStream) has not completed a write.
