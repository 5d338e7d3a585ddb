// Promises that the phases of the event loop follow each other: poll, immediates, close callbacks, timers.
import { stat } from 'node:fs';
import { check, inOrder } from './parts/checks.mjs';
import { socketPair } from './parts/sockets.mjs';

const file = import.meta.filename;

const beforeTimer = inOrder('in a file callback, an immediate comes before a timer', ['immediate', 'timer']);
const beforeFile = inOrder('in a file callback, an immediate comes before a new file operation', ['immediate', 'stat']);
stat(file, () => {
  setTimeout(beforeTimer, 0, 'timer');
  stat(file, () => beforeFile('stat'));
  setImmediate(beforeTimer, 'immediate');
  setImmediate(beforeFile, 'immediate');
});

const nested = inOrder('a nested immediate comes after those that were queued', ['a', 'b', 'c', 'in a', 'in b', 'in in a']);
setImmediate(() => {
  nested('a');
  setImmediate(() => {
    nested('in a');
    setImmediate(nested, 'in in a');
  });
});
setImmediate(() => {
  nested('b');
  setImmediate(nested, 'in b');
});
setImmediate(nested, 'c');

const batch = inOrder('nothing comes between immediates that were queued together', ['first', 'second', 'other', 'other']);
setImmediate(() => {
  batch('first');
  setTimeout(batch, 0, 'other');
  stat(file, () => batch('other'));
});
setImmediate(batch, 'second');

const cleared = inOrder('an immediate can clear a later one of its batch', ['clears', 'last']);
setImmediate(() => {
  cleared('clears');
  clearImmediate(victim);
});
const victim = setImmediate(cleared, 'cleared');
setImmediate(cleared, 'last');

check('sockets close within the iteration', async () => {
  const [client, accepted] = await socketPair();
  const step = inOrder('in a socket callback: immediates, close callbacks, timers', ['immediate', 'close', 'timer']);
  const next = inOrder('a close callback comes before the immediates of the next iteration', ['close', 'nested immediate']);
  accepted.once('data', () => {
    setTimeout(step, 0, 'timer');
    accepted.destroy();
    setImmediate(() => {
      step('immediate');
      setImmediate(next, 'nested immediate');
    });
  });
  accepted.on('close', () => {
    step('close');
    next('close');
  });
  client.resume().write('x');
});

check('an endless chain of immediates starves neither timers nor files', async () => {
  let spinning = setImmediate(function again() {
    spinning = setImmediate(again);
  });
  await Promise.all([new Promise((resolve) => setTimeout(resolve, 2)), new Promise((resolve) => stat(file, resolve))]);
  clearImmediate(spinning);
});
