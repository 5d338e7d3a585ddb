// Waits for the only state in which a stop gets a heap snapshot: the event loop waits, the tracer's flush timer has stopped, and the
// reader of an earlier snapshot is gone.

import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { vi } from 'vitest';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';

/** This is longer than the interval of the flush timer, so a timer that is still running shows as a context switch. */
const intervalMs = 150;

export async function untilAsleep(pid) {
  // Only Linux shows the states of threads.
  if (process.platform !== 'linux') return sleep(10 * intervalMs);
  const statusOf = (thread) => readFileSync(`/proc/${pid}/task/${thread}/status`, 'utf8');
  const hasChildren = () => Boolean(valueOrNull(() => readFileSync(`/proc/${pid}/task/${pid}/children`, 'utf8')));
  const isAsleep = () => !hasChildren() && readdirSync(`/proc/${pid}/task`).every((thread) => statusOf(thread).includes('State:\tS'));
  const switches = () =>
    statusOf(pid)
      .match(/ctxt_switches.*/g)
      .join();
  await vi.waitUntil(
    async () => {
      const before = isAsleep() && switches();
      await sleep(intervalMs);
      return isAsleep() && switches() === before;
    },
    { timeout: 60_000 },
  );
}
