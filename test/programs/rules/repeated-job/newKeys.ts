// A new key is right after a refusal, and for each item of a loop. The keys of a client's own retries promise nothing about the job.
import { randomUUID } from 'node:crypto';
import { api, runJob } from '../../locks/jobs.ts';

const pending = ['a', 'b'];

async function pay(): Promise<void> {
  await fetch(`${api}/customers`, { method: 'POST', headers: { 'Idempotency-Key': `stripe-node-retry-${randomUUID()}` } });
  while (pending.length > 0) {
    await fetch(`${api}/payouts`, { method: 'POST', headers: { 'Idempotency-Key': pending.pop()! } });
    const { ok } = await fetch(`${api}/flaky`, { method: 'POST', headers: { 'Idempotency-Key': randomUUID() } });
    if (!ok) throw new Error('refused'); // finds: request-failed: The job payout failed: Error: refused. A later attempt succeeded.
  }
}

async function charge(): Promise<void> {
  const { ok } = await fetch(`${api}/flaky-charges`, { method: 'POST', headers: { 'Idempotency-Key': randomUUID() } });
  if (!ok) throw new Error('declined'); // finds: request-failed: The job charge failed: Error: declined. A later attempt succeeded.
}

await runJob('payout', pay, 1);
await runJob('charge', charge, 1);
