// Promises that with handlers for uncaught exceptions and unhandled rejections, each error arrives once and the program goes on.
import { promises } from 'node:fs';
import { inOrder } from './parts/checks.mjs';
import { operations } from './parts/operations.mjs';

process.on('uncaughtException', (error) => {
  if (!error.step) throw error;
  error.step('uncaught');
});
process.on('unhandledRejection', (error) => error.step('unhandled'));

function raise(step) {
  step('throws');
  throw Object.assign(new Error('expected'), { step });
}

for (const name of ['timer', 'immediate', 'tick', 'stat', 'readFile', 'gzip', 'pbkdf2', 'lookup', 'child', 'close', 'datagram', 'message']) {
  const step = inOrder(`an exception in ${name}`, ['throws', 'uncaught', 'goes on']);
  operations[name](() => {
    setTimeout(step, 1, 'goes on');
    raise(step);
  });
}

for (const [name, start] of [['timers', (run) => setTimeout(run, 7)], ['immediates', setImmediate]]) {
  const step = inOrder(`the other ${name} run after an exception`, ['throws', 'uncaught', 'second', 'third']);
  start(() => raise(step));
  start(() => step('second'));
  start(() => step('third'));
}

const rejected = inOrder('a rejection is reported before the next callback', ['throws', 'unhandled', 'immediate']);
promises.stat(import.meta.filename).then(() => {
  setImmediate(rejected, 'immediate');
  raise(rejected);
});

const late = inOrder('a late handler is reported', ['unhandled', 'caught', 'handled']);
process.on('rejectionHandled', () => late('handled'));
operations.stat(() => {
  const promise = Promise.reject({ step: late });
  setTimeout(() => promise.catch(() => late('caught')), 3);
});
