// Calls queue for a lock that is held during a slow call. Another lock limits a rate on purpose, and a third has no queue.
import { setTimeout as sleep } from 'node:timers/promises';

function createMutex() {
  let last = Promise.resolve();
  return () => {
    const { promise, resolve } = Promise.withResolvers();
    const granted = last.then(() => resolve);
    last = promise;
    return granted;
  };
}
const [numberLock, rateLock] = [createMutex(), createMutex()];

async function sendMail() {
  await sleep(120);
}

async function invoice() {
  const release = await numberLock();
  await sendMail(); // finds: slow-await: invoice holds numberLock() during this await, so other calls waited up to … for the lock.
  release();
}

async function throttle() {
  const release = await rateLock();
  await sleep(120);
  release();
}

async function remind(ownLock) {
  const release = await ownLock();
  await sendMail();
  release();
}

await Promise.all(Array.from({ length: 10 }, () => [invoice(), throttle(), remind(createMutex())]).flat());
