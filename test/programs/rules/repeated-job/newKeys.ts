// A new key is right after a refusal, and for another request. The keys of a client's own retries promise nothing about the job.
import { randomUUID } from 'node:crypto';
import { api, runJob } from '../../locks/jobs.ts';

const pending = ['a', 'b'];

async function pay(): Promise<void> {
  await fetch(`${api}/customers`, { method: 'POST', body: 'ada', headers: { 'Idempotency-Key': `stripe-node-retry-${randomUUID()}` } });
  const item = pending.pop()!;
  await fetch(`${api}/payouts`, { method: 'POST', body: item, headers: { 'Idempotency-Key': item } });
  const { ok } = await fetch(`${api}/flaky`, { method: 'POST', body: 'all', headers: { 'Idempotency-Key': randomUUID() } });
  if (!ok) throw new Error('refused'); // finds: request-failed: The job payout failed: Error: refused. A later attempt succeeded.
}

await runJob('payout', pay, 1);
