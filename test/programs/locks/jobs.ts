// Stand-ins for a queue and for a remote API, for the examples of rules, which have no servers. The queue has the shape of Graphile Worker.

import { once } from 'node:events';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { createRequire } from 'node:module';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const worker = `const events = new (require('node:events'))();
const timers = require('node:timers/promises');
let lastId = 0;
exports.errors = [];
async function run(job, task, payload) {
  await timers.setImmediate();
  try {
    await task(payload);
    events.emit('job:success', { job });
  } catch (error) {
    exports.errors.push(error);
    events.emit('job:error', { job, error });
    if (job.attempts < job.max_attempts) await run({ ...job, attempts: job.attempts + 1 }, task, payload);
  }
}
exports.runJob = (name, task, payload, { attempts = 3, deadlineMs } = {}) => {
  const job = { id: String(++lastId), task_identifier: name, revision: 0, attempts: 1, max_attempts: attempts };
  const again = deadlineMs && timers.setTimeout(deadlineMs).then(() => run({ ...job, attempts: 2 }, task, payload));
  return Promise.all([run(job, task, payload), again]);
};
`;

const folder = mkdtempSync(join(tmpdir(), 'queue'));
const library = join(folder, 'node_modules/graphile-worker');
mkdirSync(join(library, 'dist'), { recursive: true });
writeFileSync(join(library, 'package.json'), '{ "version": "0.18.0" }');
writeFileSync(join(library, 'dist/worker.js'), worker);

const queue = createRequire(import.meta.url)(join(library, 'dist/worker.js'));
rmSync(folder, { recursive: true });

/** Resolves after the last attempt. With `deadlineMs`, the job is delivered again after that time. */
export const runJob: <Payload>(name: string, handler: (payload: Payload) => Promise<void>, payload: Payload, options?: object) => Promise<unknown> =
  queue.runJob;
/** Those that the queue has got from handlers. */
export const errors: unknown[] = queue.errors;

/** The paths of the requests that the API has accepted. It ignores a repeated idempotency key. */
export const accepted: string[] = [];
const seen = new Set<unknown>();

// It refuses the first request to each path that starts with /flaky.
const server = createServer(({ url, headers }, response) => {
  const key = headers['idempotency-key'];
  if (url!.startsWith('/flaky') && !seen.has(url)) response.statusCode = 409;
  else if (key === undefined || !seen.has(key)) accepted.push(url!);
  seen.add(url).add(key);
  response.setHeader('connection', 'close').end();
});
await once(server.listen(0, '127.0.0.1').unref(), 'listening');
export const api: string = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
