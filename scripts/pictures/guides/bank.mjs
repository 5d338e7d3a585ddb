// The program of the guide "My program hangs": two transfers lock their accounts in opposite orders.

import { setTimeout as sleep } from 'node:timers/promises';

class Account {
  #last = Promise.resolve();

  async lock() {
    const earlier = this.#last;
    const { promise, resolve } = Promise.withResolvers();
    this.#last = promise;
    await earlier;
    return resolve;
  }
}

const accounts = { ann: new Account(), bob: new Account() };

async function transfer(from, to) {
  const unlockFrom = await accounts[from].lock();
  await sleep(10);
  const unlockTo = await accounts[to].lock();
  unlockTo();
  unlockFrom();
}

await Promise.all([transfer('ann', 'bob'), transfer('bob', 'ann')]);
