// The verdicts are from the promises of the pool. Each case has its own, because a result that can't be cloned ends its thread.

import { Tinypool } from 'tinypool';
import { each, report, sendCases } from './cases.mjs';

export const success = async () => 1;
export const error = () => Promise.reject(new Error('no'));
export const unstorable = async () => () => {};

function run(name, options) {
  const task = new Tinypool({ filename: import.meta.url, name, minThreads: 0, maxThreads: 1, idleTimeout: 600_000 }).run({}, options);
  return task.then(() => ['succeeded']).catch(() => (options ? [] : ['failed']));
}
const aborted = () => run('success', { signal: AbortSignal.abort() });
if (!process.__tinypool_state__?.isTinypoolWorker) report(await sendCases({ ...each(['success', 'error', 'unstorable'], run), aborted }));
