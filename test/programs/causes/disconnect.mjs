// A child process that is idle until its parent has finished its work and disconnects.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { stat } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

async function work() {
  await sleep(300);
  await stat('.');
}

if (process.send === undefined) {
  const child = fork(import.meta.filename);
  await once(child, 'message');
  await work();
  child.disconnect();
  await once(child, 'exit');
} else process.on('disconnect', () => process.exit()).send('ready');
