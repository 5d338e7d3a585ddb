// A function requests a mutex whose disposable guard its caller holds. Node.js 22 has no `using`.
let last: Promise<unknown> = Promise.resolve();
const mutex = {
  lock() {
    const { promise, resolve } = Promise.withResolvers<void>();
    const guard = last.then(() => ({ [Symbol.dispose]: resolve }));
    last = promise;
    return guard;
  },
};

async function audit(): Promise<void> {
  const guard = await mutex.lock();
  guard[Symbol.dispose]();
}

async function save(): Promise<void> {
  const guard = await mutex.lock(); // finds: resource-exhausted: save probably still holds the resource from mutex.lock(), …
  await audit();
  guard[Symbol.dispose]();
}

await save();
