// A stand-in for the worker of Graphile Worker, with the two calls that the tracer follows. Each job sends the command that names it.

const { EventEmitter } = require('node:events');
const { setImmediate: poll } = require('node:timers/promises');

exports.work = async (pool, names) => {
  const events = new EventEmitter();
  const task = async (name) => {
    await pool.send(name, 'key');
  };
  for (const name of names) {
    await poll();
    const job = { id: name, task_identifier: name, revision: 0, attempts: 1, max_attempts: 1 };
    await task(name);
    events.emit('job:success', { job });
  }
};
