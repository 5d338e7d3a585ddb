// One method takes the lock, and only one of two others releases it.
import { Mutex } from '../../locks/locks.ts';

const mutex = new Mutex();
const session = {
  async begin() {
    await mutex.acquire(); // finds: resource-exhausted: Calls are blocked at mutex.acquire(): earlier calls…
  },
  commit: () => mutex.release(),
  rollback: () => console.log('rolled back'),
};

for (const isValid of [true, false, true]) {
  await session.begin();
  if (isValid) session.commit();
  else session.rollback();
}
