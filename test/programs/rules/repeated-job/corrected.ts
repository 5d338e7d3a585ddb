// The key comes from the order, so the server ignores the second call.
import { api, runJob } from '../../locks/jobs.ts';

let isMailDown = true;

async function checkOut(order: string): Promise<void> {
  await fetch(`${api}/charges`, { method: 'POST', body: order, headers: { 'Idempotency-Key': `charge-${order}` } });
  if (!isMailDown) return;
  isMailDown = false;
  throw new Error('The mail server is down'); // finds: request-failed: The job checkout failed: Error: The mail server is down. A later attempt succeeded.
}

await runJob('checkout', checkOut, 'order-7');
