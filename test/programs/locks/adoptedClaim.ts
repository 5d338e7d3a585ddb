// A job returns the promise of a claim, so it keeps its slot until the claim ends. The job that would end the claim is queued behind it.
import { setImmediate as nextTurn } from 'node:timers/promises';

let tail: Promise<unknown> = Promise.resolve();
const claims = new Map<string, PromiseWithResolvers<void>>();

function enqueue(action: () => Promise<void>): Promise<void> {
  const run = tail.then(action);
  tail = run.catch(() => {});
  return run;
}

async function deliver(id: string): Promise<void> {
  await enqueue(async () => void claims.set(id, Promise.withResolvers()));
  await nextTurn();
  await enqueue(async () => {
    const claim = claims.get(id);
    claim?.resolve();
  });
}

async function dismiss(id: string): Promise<void> {
  await enqueue(async () => claims.get(id)?.promise);
}

await Promise.all([deliver('a'), dismiss('a')]);
