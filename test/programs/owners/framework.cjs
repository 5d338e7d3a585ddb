// A package that handles requests such as /mutex/ttl. Each sends only the command in its path, so its name shows whose it is.

const { createServer } = require('node:http');
const { setTimeout: sleep } = require('node:timers/promises');
const { createQueueHandlers } = require('queues');

function createMutex() {
  const waiting = [];
  let isHeld = false;
  return {
    async acquire() {
      if (isHeld) await new Promise((resolve) => waiting.push(resolve));
      isHeld = true;
    },
    release() {
      isHeld = waiting.length > 0;
      waiting.shift()?.();
    },
  };
}

/** Starts each job in the context of the one before it. */
function createQueue() {
  const jobs = [];
  let isBusy = false;
  const next = () => {
    isBusy = jobs.length > 0;
    jobs.shift()?.().finally(next);
  };
  return (job) =>
    new Promise((resolve) => {
      jobs.push(() => job().then(resolve));
      if (!isBusy) next();
    });
}

class Orders {
  constructor(pool) {
    this.pool = pool;
  }

  async load(name) {
    const connection = await this.pool.acquire();
    await connection.send(name, 'key');
    await connection.send(name, 'key');
    this.pool.release(connection);
  }

  async count(name) {
    await this.pool.send(name, 'key');
  }
}

function createHandlers(pool, untilAll) {
  const orders = new Orders(pool);
  const mutex = createMutex();
  const enqueue = createQueue();
  const send = (name) => pool.send(name, 'key');
  const jobs = [];
  let isBusy = false;
  let cached;
  const addJob = (name) => new Promise((resolve) => jobs.push({ name, resolve }));
  const drain = async () => {
    isBusy = true;
    for (const { name, resolve } of jobs) resolve(await send(name));
    jobs.length = 0;
    isBusy = false;
  };
  return {
    pool: (name) => orders.count(name).then(() => orders.count(name)),
    checkout: (name) => orders.load(name),
    all: (name) => Promise.all([orders.load(name), 0, orders.load(name)]),
    async mutex(name) {
      await mutex.acquire();
      await sleep(1);
      await send(name);
      mutex.release();
    },
    resolvedFirst: (name) =>
      new Promise((resolve) =>
        mutex
          .acquire()
          .then(() => sleep(1))
          .then(() => send(name))
          .then(() => [resolve(), mutex.release()]),
      ),
    async cache(name) {
      cached ??= send(name);
      await cached;
    },
    async unawaited(name) {
      send(name);
      await sleep(1);
    },
    async leftover(name) {
      await mutex.acquire();
      sleep(1)
        .then(() => send(name))
        .then(mutex.release);
    },
    async callback(name) {
      await mutex.acquire();
      pool.write([name, 'key'], mutex.release);
      await sleep(1);
    },
    queue: (name) => enqueue(() => send(name)).then(() => enqueue(() => send(name))),
    async background(name) {
      addJob(name);
      if (jobs.length === 1) untilAll(jobs).then(drain);
      await untilAll(jobs);
      await send(name);
    },
    async leader(name) {
      const done = addJob(name);
      if (jobs.length > 1 || isBusy) return done;
      await untilAll(jobs);
      await drain();
    },
    batch(name) {
      const done = addJob(name);
      if (jobs.length === 1)
        untilAll(jobs).then(async () => {
          await send('DBSIZE');
          for (const { resolve } of jobs.splice(0)) resolve();
        });
      return done;
    },
  };
}

/** The requests of each kind go on when `count` of them have arrived. */
exports.serve = (pool, count, fetchFor) => {
  const arrived = [];
  const untilAll = async (list) => {
    while (list.length % count !== 0) await sleep(1);
  };
  const handlers = createHandlers(pool, untilAll);
  const queueHandlers = createQueueHandlers(pool, count, (promise, callback) => promise.then(callback));
  const enqueue = createQueue();
  handlers.call = (name) => fetchFor(name);
  handlers.queuedCall = (name) => enqueue(() => fetchFor(name));
  return createServer(async (request, response) => {
    const [, kind, name] = request.url.split('/');
    if (kind in handlers && !['batch', 'leader', 'background'].includes(kind)) {
      arrived.push(name);
      await untilAll(arrived);
    }
    await (handlers[kind] ?? queueHandlers[kind])(name.toUpperCase());
    response.end();
  });
};
