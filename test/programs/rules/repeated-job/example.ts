// Each attempt makes a new idempotency key, so a retry charges the card again.
import { randomUUID } from 'node:crypto';
import { api, runJob } from '../../locks/jobs.ts';

let isMailDown = true;

async function checkOut(order: string): Promise<void> {
  await fetch(`${api}/charges`, { method: 'POST', body: order, headers: { 'Idempotency-Key': randomUUID() } }); // finds: repeated-job: Attempt 2 of checkout sent POST …/charges with a new idempotency key, although that call had succeeded in attempt 1.
  if (!isMailDown) return;
  isMailDown = false;
  throw new Error('The mail server is down'); // finds: request-failed: The job checkout failed: Error: The mail server is down. A later attempt succeeded.
}

await runJob('checkout', checkOut, 'order-7');
