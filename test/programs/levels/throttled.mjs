// Makes 30,000 short calls per second, however busy the machine is. Runs waits.mjs under that load, and prints how many calls it has made.
import { setImmediate as immediate, setTimeout as sleep } from 'node:timers/promises';

async function short() {
  await immediate();
}
const startMs = performance.now();
let calls = 0;
const load = setInterval(() => {
  for (; calls < (performance.now() - startMs) * 30; calls++) short();
}, 1);

// In steps, because the tracer needs several turns of the event loop to notice the load, and a busy machine has few.
for (let step = 0; step < 35; step++) await sleep(100);
const callsBefore = calls;
performance.mark('measured');
await import('./waits.mjs');
clearInterval(load);
console.log(calls - callsBefore);
