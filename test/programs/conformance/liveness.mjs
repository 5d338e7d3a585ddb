// Promises that the process lives exactly as long as referenced work remains, with beforeExit each time that it runs out.
import { createSocket } from 'node:dgram';
import { promises, stat } from 'node:fs';
import { createServer } from 'node:net';
import { gzip } from 'node:zlib';
import { inOrder, never } from './parts/checks.mjs';

const hourMs = 3_600_000;
const file = import.meta.filename;
const work = {
  timer: (done) => setTimeout(done, 5),
  immediate: (done) => setImmediate(done),
  stat: (done) => stat(file, done),
  promise: (done) => promises.readFile(file).then(done),
  gzip: (done) => gzip('text', done),
  'timer that is referenced again': (done) => setTimeout(done, 3).unref().ref(),
  'unreferenced timer before a referenced one': (done) => {
    setTimeout(done, 8).unref();
    setTimeout(() => {}, 8);
  },
  'unreferenced timer beside a server': (done) => {
    const server = createServer().listen(0, '127.0.0.1', () => setTimeout(() => server.close(done), 5).unref());
  },
  'long timer that is unreferenced later': (done) => {
    const long = setTimeout(never('a timer held the process after unref'), hourMs);
    stat(file, () => done(long.unref()));
  },
};
const remaining = Object.keys(work);

process.prependListener('exit', () => {
  step('exit');
  setTimeout(never('a timer fired after exit'), 0);
  setImmediate(never('an immediate ran after exit'));
  stat(file, never('a file callback ran after exit'));
});
const step = inOrder('beforeExit', [...remaining.flatMap((name) => ['beforeExit', name]), 'beforeExit', 'exit']);

process.on('beforeExit', () => {
  step('beforeExit');
  const name = remaining.shift();
  if (name) work[name](() => step(name));
});

setTimeout(never('an unreferenced timer held the process'), hourMs).unref();
setInterval(() => {}, 2).unref();
createServer().listen(0, '127.0.0.1').unref();
createSocket('udp4').bind(0, '127.0.0.1').unref();
new MessageChannel().port1.on('message', never('a message came from nowhere')).unref();
process.on('SIGUSR2', never('a signal came from nowhere'));
