// Makes 30,000 short calls per second, or as many as a busy machine allows. Runs waits.mjs under that load, and prints how many calls it has made.
import { setImmediate as immediate } from 'node:timers/promises';

async function short() {
  await immediate();
}
/** Keeps the turns short on a machine that can't catch up. */
const maxCallsPerTurn = 100;
const startMs = performance.now();
let calls = 0;
let isLoaded = true;
(function load() {
  if (!isLoaded) return;
  const due = (performance.now() - startMs) * 30;
  for (const end = Math.min(due, calls + maxCallsPerTurn); calls < end; calls++) short();
  if (calls < due) setImmediate(load);
  else setTimeout(load, 1);
})();

const callsBefore = calls;
performance.mark('measured');
await import('./waits.mjs');
isLoaded = false;
console.log(calls - callsBefore);
