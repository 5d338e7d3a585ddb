// An event that was emitted before the listener was added: the program ends early.
const { EventEmitter, once } = require('node:events');
const { setTimeout: sleep } = require('node:timers/promises');

const connection = new EventEmitter();

async function connect() {
  await sleep(1);
  connection.emit('ready');
}

async function main() {
  await connect();
  await once(connection, 'ready'); // finds: never-settled: main waits for the event "ready", which was emitted before the listener was added.
}

void main();
