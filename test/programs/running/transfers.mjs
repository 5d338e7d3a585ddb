// Two transfers take the same locks in opposite orders, while an interval keeps the process alive.
import { setTimeout as sleep } from 'node:timers/promises';

function createMutex() {
  let last = Promise.resolve();
  return {
    async acquire() {
      const [before, own] = [last, Promise.withResolvers()];
      last = own.promise;
      await before;
      return own.resolve;
    },
  };
}
const mutexes = { left: createMutex(), right: createMutex() };

async function transfer(from, to) {
  const first = await mutexes[from].acquire();
  await sleep(20);
  const second = await mutexes[to].acquire();
  second();
  first();
}

setInterval(() => {}, 1000);
await Promise.all([transfer('left', 'right'), transfer('right', 'left')]);
