// The event is emitted before anybody listens.
import { EventEmitter, once } from 'node:events';

const database = new EventEmitter();

async function connect() {
  database.emit('connected');
  await once(database, 'connected'); // finds: never-settled: connect waits for the event "connected", which was emitted before…
}

connect().then(() => console.log('ready'));
