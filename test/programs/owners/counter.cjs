// A package with a lost update. Two requests overlap if each waits for the read of the other one.

const { createServer } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');

class Counter {
  reads = 0;

  constructor(pool, overlapping) {
    this.pool = pool;
    this.overlapping = overlapping;
  }

  async increment() {
    const connection = await this.pool.acquire();
    const count = await connection.send('GET', 'count');
    this.reads++;
    while (this.reads < this.overlapping) await sleep(1);
    await connection.send('SET', 'count', String(Number(count) + 1));
    this.pool.release(connection);
  }
}

exports.serve = (pool, overlapping) => {
  const counter = new Counter(pool, overlapping);
  return createServer((_request, response) => counter.increment().then(() => response.end()));
};
