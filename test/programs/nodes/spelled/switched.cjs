// Two workers with a state. `SWITCH` decides its last value, and nothing else.

const { isMainThread, MessageChannel, Worker, workerData } = require('node:worker_threads');

let mode = 'idle';

if (isMainThread) {
  for (const port of Object.values(new MessageChannel())) new Worker(__filename, { workerData: port, transferList: [port] });
} else {
  workerData.once('message', () => {
    mode = process.env.SWITCH ? 'busy' : 'done';
  });
  workerData.postMessage({ type: 'hello', isIdle: mode === 'idle' });
}
