// The verdicts are from the events of the queue, and the last state of each job.

import Queue from 'bull';
import { each, host, ports, report, sendCases, until, verdictsOf } from './cases.mjs';

const queue = new Queue('verdicts', { redis: { host, port: ports.redis }, settings: { backoffStrategies: { giveUp: () => -1 } } });
const ends = {};
const countEnd = ({ name }) => (ends[name] = (ends[name] ?? 0) + 1);
const expired = Promise.withResolvers();
queue.on('completed', countEnd).on('failed', countEnd);
queue.on('failed', ({ name }) => name === 'expiry' && expired.resolve());
const handlers = {
  success: async () => {},
  error: async (job) => job.attemptsMade === 0 && Promise.reject(new Error('busy')),
  final: () => Promise.reject(new Error('no')),
  unstorable: async () => 1n,
  expiry: () => expired.promise,
};
for (const [name, handler] of Object.entries(handlers)) queue.process(name, handler);

const options = { final: { backoff: { type: 'giveUp' } }, expiry: { attempts: 1, timeout: 20 } };
const names = [...Object.keys(handlers), 'unhandled'];
const jobs = await sendCases(each(names, (name) => queue.add(name, {}, { attempts: 2, ...options[name] })));
await until(async () => (await queue.getJobCountByTypes('completed', 'failed')) === names.length);
const verdicts = {};
for (const name of names) {
  const isCompleted = await jobs[name].isCompleted();
  verdicts[name] = verdictsOf(ends[name], isCompleted);
}
report(verdicts);
