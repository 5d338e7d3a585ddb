// Overflows the stack at every position inside the tracer's code, and runs a known function after each round.
import { setTimeout as sleep } from 'node:timers/promises';

const { port1, port2 } = new MessageChannel();
const ignore = () => {};
async function leaf() {
  await null;
}
async function recurse(action) {
  action();
  await recurse(action);
}
/** Takes longer than a tick of level watch. */
async function survivor() {
  await sleep(15);
}
const actions = [
  ignore,
  () => void Promise.resolve().then(ignore),
  () => void Promise.all([null]).catch(ignore),
  () => process.nextTick(ignore),
  () => port1.postMessage(1),
  () => performance.mark('deep'),
];

/** Runs `action` at each of the deepest frames. */
function runAtLimit(action) {
  let frames = 0;
  const descend = () => {
    try {
      descend();
    } catch {}
    if (frames++ > 1200) return;
    try {
      action();
    } catch {}
  };
  descend();
}

// At the limit of the stack, even `catch` can fail to attach a handler.
process.on('unhandledRejection', ignore);
for (const action of [...actions, leaf]) {
  await recurse(action).catch((error) => console.log(error.name));
  await survivor();
  await sleep(3);
  runAtLimit(action);
  await survivor();
  await sleep(3);
}
port2.close();
// Leaves the count of referenced timers too high, as an overflow in `setTimeout` can.
setTimeout(ignore, 1)._destroyed = true;
console.log('done');
