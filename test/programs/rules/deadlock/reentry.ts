// A function requests the lock that its caller holds. The lock is a closure that returns its release function.
let tail = Promise.resolve();

function lock(): Promise<() => void> {
  const { promise, resolve } = Promise.withResolvers<void>();
  const granted = tail.then(() => resolve);
  tail = promise;
  return granted;
}

async function save(): Promise<void> {
  const unlock = await lock(); // finds: deadlock: Deadlock: save waits at lock(), which is held by itself or by a function that waits for it.
  unlock();
}

async function rename(): Promise<void> {
  const unlock = await lock();
  await save();
  unlock();
}

void rename();
