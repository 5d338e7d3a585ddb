// Promises that timers/promises and AbortSignal.timeout keep the order of ordinary timers, and can be aborted.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { scheduler, setImmediate, setInterval, setTimeout as sleep } from 'node:timers/promises';
import { check, inOrder, never } from './parts/checks.mjs';

const step = inOrder('all kinds of timers of one duration', ['promise', 'callback', 'signal', 'scheduler', 'last']);
sleep(20, 'promise').then(step);
setTimeout(step, 20, 'callback');
const timeout = AbortSignal.timeout(20);
timeout.addEventListener('abort', () => step('signal'));
scheduler.wait(20).then(() => step('scheduler'));
setTimeout(() => step(timeout.aborted ? 'last' : 'not aborted'), 20);

const immediates = inOrder('promises of immediates', [1, 2, 3]);
setImmediate(1).then(immediates);
scheduler.yield().then(() => immediates(2));
setImmediate(3).then(immediates);

sleep(3_600_000, undefined, { ref: false }).then(never('an unreferenced sleep held the process'));

check('a timeout aborts a long sleep', async () => {
  const signal = AbortSignal.timeout(5);
  await assert.rejects(sleep(3_600_000, undefined, { signal }), { name: 'AbortError' });
  assert.equal(signal.reason.name, 'TimeoutError');
});

check('an immediate can be aborted', async () => {
  const controller = new AbortController();
  const immediate = setImmediate(undefined, { signal: controller.signal });
  controller.abort();
  await assert.rejects(immediate, { name: 'AbortError' });
});

check('a combined signal has the reason of the earlier timeout', async () => {
  const [short, long] = [AbortSignal.timeout(7), AbortSignal.timeout(33)];
  const combined = AbortSignal.any([long, short]);
  await Promise.all([once(combined, 'abort'), sleep(33)]);
  assert.ok(long.aborted);
  assert.equal(combined.reason, short.reason);
});

check('leaving the loop ends an interval', async () => {
  let count = 0;
  for await (const value of setInterval(3, 'value')) {
    assert.equal(value, 'value');
    if (++count === 4) break;
    await sleep(4);
  }
});
