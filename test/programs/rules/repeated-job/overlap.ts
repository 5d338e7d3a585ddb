// The handler takes longer than its deadline, so the queue delivers its job again.
import { setTimeout as sleep } from 'node:timers/promises';
import { runJob } from '../../locks/jobs.ts';

const second = Promise.withResolvers<void>();
let started = 0;

async function render(): Promise<void> { // finds: repeated-job: render was delivered again after …, while attempt 1 was still running.
  if (++started === 2) second.resolve();
  await second.promise;
  await sleep(1);
}

await runJob('render', render, 1, { deadlineMs: 20 });
