// The verdicts are from the events of the runner.

import { setTimeout as sleep } from 'node:timers/promises';
import { Logger, run } from 'graphile-worker';
import { each, host, ports, report, sendCases, until } from './cases.mjs';

const check = (isGood) => sleep(20).then(() => isGood || Promise.reject(new Error('no')));
const taskList = {
  success: () => check(true),
  final: () => check(false),
  error: (_, { job }) => check(job.attempts > 1),
  batch: (items) => items.map(check),
  partial: (items) => items.map(check),
  replacing: () => {},
};
const connectionString = `postgres://postgres@${host}:${ports.postgres}/postgres`;
const runner = await run({ connectionString, taskList, logger: new Logger(() => () => {}), noHandleSignals: true, pollInterval: 100 });
const verdicts = { replaced: [] };
for (const [event, verdict] of Object.entries({ 'job:success': 'succeeded', 'job:error': 'retried', 'job:failed': 'failed' }))
  runner.events.on(event, ({ job }) => {
    verdicts[job.task_identifier] ??= [];
    verdicts[job.task_identifier][job.attempts - 1] = verdict;
  });

const payloads = { batch: [true, true], partial: [true, false] };
const replaced = Promise.withResolvers();
await sendCases({
  ...each(Object.keys(taskList), (name) => runner.addJob(name, payloads[name], { maxAttempts: name === 'error' ? 2 : 1 })),
  replaced: () => runner.addJob('replacing', {}, { jobKey: 'one', runAt: new Date(Date.now() + 600_000) }).finally(replaced.resolve),
  replacing: (name) => replaced.promise.then(() => runner.addJob(name, {}, { jobKey: 'one' })),
});
await until(() => Object.keys(taskList).every((name) => name in verdicts && verdicts[name].at(-1) !== 'retried'));
report(verdicts);
