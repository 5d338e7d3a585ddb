import { setTimeout as delay } from 'node:timers/promises';

export async function GET() {
  await delay(1);
  throw new RangeError('out of stock'); // /async: RangeError: out of stock
}
