// Your job: a request for each row of a list, and the fields to keep.
// `npm run dev` asks a stand-in, and `npm run dev -- ORIGIN` your API.

import { fork } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { formatRequests } from '../src/cli/fetchCommand.ts';
import { fetchWithProgress } from '../src/cli/fetchWithProgress.ts';
import { formatCounts } from '../src/cli/progress.ts';
import { exportFile } from '../src/export/export.ts';
import { selectRows } from '../src/export/fields.ts';
import { openInput } from '../src/input/open.ts';
import { hasFailures } from '../src/outcomes.ts';
import { Store } from '../src/storage/store.ts';

/**
 * `out` is the SQLite file from which the next run resumes.
 * Without `idempotencyHeader`, a POST that may have arrived is not repeated.
 */
async function runJob(origin: string, out: string, idempotencyHeader?: string): Promise<void> {
  const stop = new AbortController();
  process.once('SIGINT', () => stop.abort());
  const list = `${import.meta.dirname}/customers.csv`;
  const input = await openInput([`${origin}/orders/search`, list], {
    method: 'POST',
    body: '{"customer":{id}}',
    headers: { 'x-region': '{region}' },
    keepColumns: true,
  });
  const options = { out, rate: 10, idempotencyHeader, signal: stop.signal };
  const status = await fetchWithProgress(input, options);
  const selection = { each: 'orders', fields: ['id', 'total.cents'] };
  const rows = selectRows(() => Store.readBatches(out), selection);
  await exportFile(rows, 'results.csv');
  console.log(formatRequests(status));
  console.log(formatCounts(status.counts));
  console.log('The fields are in results.csv.');
  for (const warning of rows.warnings()) console.warn(warning);
  if (stop.signal.aborted) process.exitCode = 3;
  else if (hasFailures(status.counts)) process.exitCode = 2;
}

/** Starts from zero each time. */
async function runWithStandIn(): Promise<void> {
  const standIn = fork(`${import.meta.dirname}/standIn.ts`);
  const [{ origin }] = await once(standIn, 'message');
  const folder = mkdtempSync('stand-in-');
  try {
    // The stand-in changes nothing, so a request can be repeated.
    await runJob(origin, `${folder}/results.db`, 'Idempotency-Key');
  } finally {
    if (standIn.connected) standIn.disconnect();
    rmSync(folder, { recursive: true });
  }
}

// Trace Concurrency opens the run at its requests.
const trace = channel('trace-concurrency');
trace.publish({ title: 'Job', view: 'timeline', at: 'fetchAll' });
trace.publish({
  intended: 'slow-await',
  reason: 'The job keeps to its rate, and pauses after a 429.',
});
if (process.argv[2] === undefined) await runWithStandIn();
else await runJob(process.argv[2], 'results.db');
