// Chains of `then` that never go on. The last ones are not needed.
const { EventEmitter, once } = require('node:events');

function load(id) {
  return new Promise((resolve) => {
    setImmediate(() => {
      if (id !== 2) resolve(id);
    });
  });
}

load(1)
  .then(() => load(2))
  .then(console.log) // finds: never-settled: This callback never ran: it was still waiting for the promise created at chains.cjs:5.
  .catch(console.error);

const server = new EventEmitter();
server.emit('ready');
Promise.all([once(server, 'ready'), load(3)]).then(console.log); // finds: never-settled: This callback waits for the event "ready", which was emitted before…

setImmediate(() => {
  once(server, 'shutdown').then(console.log);
  Promise.race([new Promise(() => {}).then(console.log), load(4)]).then(() => {});
  new Promise(() => {}).catch(console.error);
});
