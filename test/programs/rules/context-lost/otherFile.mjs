// The store is read in another file than the one that loses it.
import { log, logPlain, request } from './support/logging.mjs';

const jobs = [];
request.run('a', () => {
  jobs.push(() => logPlain('started'));
  jobs.push(() => log('sent')); // finds: context-lost: The callback passed to jobs.push ran without…
});
for (const job of jobs) setImmediate(job);
