// A job waits for another job of its limiter, which has started at once and hangs for its own reason.
const create = (size: number) => (job: () => Promise<void>) => (size-- > 0 ? job() : Promise.reject(new Error('full')));
const turno = create(2);

async function inner(): Promise<void> {
  await new Promise(() => {}); // finds: exited-early: …
}

async function outer(): Promise<void> {
  await turno(inner);
}

await turno(outer);
