// Two workers sleep at one line, and only one is woken. `TWIN` names a reason why that is no deadlock. With `IS_LATE`, they sleep before the first notify.
import { once } from 'node:events';
import { isMainThread, parentPort, Worker, workerData } from 'node:worker_threads';

const { cells = new Int32Array(new SharedArrayBuffer(8)), role } = workerData ?? {};
const twin = process.env.TWIN;

function rest() {
  Atomics.wait(cells, 0, 0);
}

async function wakeOne() {
  while (Atomics.notify(cells, 0, 1) === 0) await new Promise((wake) => setTimeout(wake, 10));
}

if (isMainThread) {
  const start = (role) => new Worker(import.meta.filename, { workerData: { cells, role } });
  if (twin === 'earlyJobs') Atomics.notify(cells, 0);
  await Promise.all([once(start('sleeps'), 'message'), once(start('sleeps'), 'message')]);
  if (process.env.IS_LATE) await new Promise((wake) => setTimeout(wake, 500));
  if (twin === 'pool') await wakeOne();
  else if (twin !== 'earlyJobs') await once(start('wakes'), 'message');
  if (twin === 'timer') setTimeout(wakeOne, 1e6);
  if (twin === 'waitAsync') Atomics.waitAsync(cells, 1, 0, 1e6).value.then(wakeOne);
  void settled();
} else if (role === 'sleeps') {
  parentPort.postMessage('started');
  setImmediate(() => [1, 2].forEach(rest));
} else {
  parentPort.on('message', wakeOne);
  await wakeOne();
  parentPort.postMessage('woken');
  if (twin === 'timeout') Atomics.wait(cells, 1, 0, 1e6);
  if (twin === 'busy') while (Atomics.load(cells, 1) === 0);
}

/** Once this is listed as a long wait, the other waits have lasted too. */
async function settled() {
  await new Promise(() => {});
}
