// A job waits for a claim that nothing ends. The job behind it settles another promise, so there is no cycle.
let tail: Promise<unknown> = Promise.resolve();
const claims = new Map<string, PromiseWithResolvers<void>>();
const receipts = new Map<string, PromiseWithResolvers<void>>();

function enqueue(action: () => Promise<void>): Promise<void> {
  const run = tail.then(action);
  tail = run.catch(() => {});
  return run;
}

async function deliver(id: string): Promise<void> {
  await enqueue(async () => void claims.set(id, Promise.withResolvers()));
  await enqueue(async () => receipts.get(id)?.resolve());
}

async function dismiss(id: string): Promise<void> {
  await enqueue(async () => claims.get(id)?.promise);
}

void Promise.all([deliver('a'), dismiss('a')]).then(() => console.log('done'));
