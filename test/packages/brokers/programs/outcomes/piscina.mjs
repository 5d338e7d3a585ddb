// The verdicts are from the promises of the pool. Each case has its own, because a result that can't be cloned ends its thread.

import { Piscina } from 'piscina';
import { each, report, sendCases } from './cases.mjs';

export const success = async () => 1;
export const error = () => Promise.reject(new Error('no'));
export const unstorable = async () => () => {};

function run(name) {
  const task = new Piscina({ filename: import.meta.url, name, minThreads: 0, maxThreads: 1, idleTimeout: 600_000 }).run();
  return task.then(() => ['succeeded']).catch(() => ['failed']);
}
if (!Piscina.isWorkerThread) report(await sendCases(each(['success', 'error', 'unstorable'], run)));
