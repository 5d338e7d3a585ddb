// Two events have been emitted when their listeners are added, and the third comes from another emitter.
import { EventEmitter, once } from 'node:events';
import { Readable } from 'node:stream';

const [database, cache] = [new EventEmitter(), new EventEmitter()];
const body = Readable.from(['text']);

async function query(): Promise<void> {
  await once(database, 'ready'); // finds: exited-early: query waits for the event "ready", which was emitted before the listener was added.
}

async function read(): Promise<void> {
  await new Promise((resolve) => body.on('data', console.log).on('end', resolve)); // finds: exited-early: read waits for the event "end", which …
}

async function lookUp(): Promise<void> {
  await once(cache, 'ready'); // finds: exited-early: Node.js exited with code 13 while lookUp was waiting for the event "ready".
}

database.emit('ready');
await body.toArray();
await Promise.all([query(), read(), lookUp()]);
