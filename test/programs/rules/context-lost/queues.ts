// A queue that is created with its worker function runs each job in the context of the one before.
import { AsyncLocalStorage } from 'node:async_hooks';
import { setImmediate as nextTurn } from 'node:timers/promises';

const request = new AsyncLocalStorage<object>();
const seen: unknown[] = [];
const log = () => seen.push(request.getStore());

function createQueue<Job>(work: (job: Job) => unknown, keepsContext = false) {
  const jobs: (() => unknown)[] = [];
  const drain = () => void Promise.resolve(jobs[0]!()).then(() => jobs.shift() && jobs.length > 0 && drain());
  return {
    push(job: Job) {
      const run = work.bind(null, job);
      if (jobs.push(keepsContext ? AsyncLocalStorage.bind(run) : run) === 1) drain();
    },
  };
}

async function send({ id }: { id: number }) { // finds: context-lost: A job of mails ran here with the AsyncLocalStorage store of another caller.
  await nextTurn(id);
  log();
}

const mails = createQueue(send);
const numbers = createQueue((_id: number) => log()); // finds: context-lost: A job of numbers ran here with…
const bound = createQueue((_job: object) => log(), true);
const restored = createQueue((job: { store: object }) => request.run(job.store, () => log()));
const renewed = createQueue((_job: object) => {
  request.enterWith({});
  log();
});

function handle(id: number) {
  mails.push({ id });
  numbers.push(id);
  bound.push({ id });
  restored.push({ store: request.getStore()! });
  renewed.push({ id });
}

for (const id of [1, 2]) request.run({ id }, handle, id);
