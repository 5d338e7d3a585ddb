// Further handlers for framework.cjs. They send from timers, sockets and scopes, which can work for any request.

const { AsyncResource } = require('node:async_hooks');
const { once } = require('node:events');
const { get } = require('node:http');
const { connect, createServer } = require('node:net');

/** Settles at the end of the body, as Axios does. */
function download(name) {
  return new Promise((resolve) => get(`${process.env.OTHER_URL}/${name.toLowerCase()}`, (body) => body.resume().on('end', resolve)));
}

/** Collects jobs. The first one sets the timer that serves `count` of them. */
function collect(count, serve) {
  let jobs = [];
  return (name) => {
    const { promise, resolve } = Promise.withResolvers();
    const own = jobs;
    own.push({ name, resolve });
    if (own.length === count) jobs = [];
    if (own.length > 1) return promise;
    const timer = setInterval(() => {
      if (own.length < count) return;
      clearInterval(timer);
      serve(own);
    }, 1);
    return promise;
  };
}

function resolveAll(jobs) {
  for (const { resolve } of jobs) resolve();
}

/** The first request opens the socket, and each call is made by its callback. */
function createRelay() {
  const echo = createServer((socket) => socket.unref().pipe(socket)).unref();
  const listening = once(echo.listen(0, '127.0.0.1'), 'listening');
  const waiting = new Map();
  let socket;
  const onNames = (text) => {
    for (const name of text.trim().split(' ')) download(name).then(waiting.get(name));
  };
  return async (name) => {
    await listening;
    socket ??= connect(echo.address().port, '127.0.0.1').setEncoding('utf8').on('data', onNames).unref();
    socket.write(`${name} `);
    await new Promise((resolve) => waiting.set(name, resolve));
  };
}

/** `after` calls `then`, as a data loader does with the result of its batch function. */
exports.createQueueHandlers = (pool, count, after) => {
  const send = (name) => pool.send(name, 'key');
  const addToOutbox = collect(count, (jobs) => jobs.map(({ name }) => download(name)));
  const runInScope = collect(count, (jobs) => jobs.map(({ name, resolve }) => resolve(name())));
  const untilAll = collect(count, resolveAll);
  const sendBoth = async () => {
    await send('DBSIZE');
    await send('TIME').catch(console.error);
    return true;
  };
  return {
    async outbox(name) {
      addToOutbox(name);
      await untilAll();
    },
    socket: createRelay(),
    ahead: collect(2, async ([own, other]) => {
      other.resolve(await send(other.name));
      own.resolve(await send(own.name));
    }),
    perKey: collect(count, (jobs) => after(Promise.all(jobs.map(({ name }) => send(name).then(() => name))), () => resolveAll(jobs))),
    twoSteps: collect(count, (jobs) => after(sendBoth(), () => resolveAll(jobs))),
    batchCall: collect(count, (jobs) => download('all').then(() => resolveAll(jobs))),
    scope(name) {
      const scope = new AsyncResource('UNDICI_POOL_QUEUED_REQUEST');
      return runInScope(() => void scope.runInAsyncScope(download, null, name));
    },
    async afterTimer(name) {
      const sendOnce = async () => {
        // Two reactions get the connection, as in Sequelize.
        const taken = pool.acquire();
        await taken;
        const connection = await taken;
        await connection.send(name, 'key');
        pool.release(connection);
      };
      await untilAll();
      await new Promise((resolve) => setImmediate(() => sendOnce().then(resolve)));
    },
    atOnce(name) {
      Promise.resolve().then(() => void send(name)).catch(console.error);
      return new Promise((resolve) => setTimeout(resolve, 50));
    },
  };
};
