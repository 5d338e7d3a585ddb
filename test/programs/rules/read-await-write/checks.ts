// Double spending, double initialization and a cache stampede.
import { setImmediate as pause } from 'node:timers/promises';

const wallet = { coins: 10 };
async function spend(coins: number) {
  if (wallet.coins < coins) throw new Error('not enough');
  await pause();
  wallet.coins -= coins; // finds: read-await-write: Several concurrent calls passed the check of wallet.coins…
}

let connection: object | undefined;
async function connect() {
  connection ??= await pause({}); // finds: read-await-write: Several concurrent calls passed the check of connection…
}

const cache = new Map<string, object>();
async function lookUp(id: number) {
  let user = cache.get(`user:${id}`);
  if (user === undefined) {
    user = await pause({ id });
    cache.set(`user:${id}`, user); // finds: read-await-write: Several concurrent calls passed the check of cache.get…
  }
  return user;
}

await Promise.all([spend(8), spend(8), connect(), connect(), lookUp(1), lookUp(1)]);
