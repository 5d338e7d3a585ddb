// Transfers in both directions, with a chain of promises for each account.
import { setTimeout as sleep } from 'node:timers/promises';

const tails = new Map<string, Promise<void>>();

function withLock(account: string, job: () => Promise<void>): Promise<void> {
  const done = (tails.get(account) ?? Promise.resolve()).then(job);
  tails.set(account, done);
  return done;
}

async function transfer(from: string, to: string, isLate: boolean): Promise<void> {
  if (isLate) await sleep(1);
  await withLock(from, async () => {
    await withLock(to, async () => console.log(from, to)); // finds: possible-deadlock: transfer calls withLock() and then withLock()…
  });
}

await Promise.all([transfer('a', 'b', false), transfer('b', 'a', true)]);
