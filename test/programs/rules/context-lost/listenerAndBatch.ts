// A listener runs in the context of the emitter, and a batch in that of its first job.
import { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter } from 'node:events';

const request = new AsyncLocalStorage<{ id: number }>();
const bus = new EventEmitter();
const jobs: { resolve: () => void }[] = [];
const log = (text: string) => console.log(request.getStore()?.id, text);

function flush() {
  for (const job of jobs.splice(0)) {
    log('loaded'); // finds: context-lost: The jobs of a batch share…
    job.resolve();
  }
}

function handle() {
  bus.once('done', () => log('done')); // finds: context-lost: The callback passed to bus.once ran without…
  return new Promise<void>((resolve) => {
    jobs.push({ resolve });
    if (jobs.length === 1) setImmediate(flush);
  });
}

await Promise.all([1, 2].map((id) => request.run({ id }, handle)));
bus.emit('done');
