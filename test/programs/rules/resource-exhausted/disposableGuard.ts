// A function requests a mutex whose disposable guard its caller holds. Another function disposes the guard.
let last: Promise<unknown> = Promise.resolve();
const mutex = {
  lock() {
    const { promise, resolve } = Promise.withResolvers<void>();
    const guard = last.then(() => ({ [Symbol.dispose]: resolve }));
    last = promise;
    return guard;
  },
};

function finish(guard: Disposable): void {
  guard[Symbol.dispose]();
}

async function audit(): Promise<void> {
  const guard = await mutex.lock();
  finish(guard);
}

async function save(): Promise<void> {
  const guard = await mutex.lock(); // finds: resource-exhausted: save probably still holds the resource from mutex.lock(), …
  await audit();
  finish(guard);
}

await save();
