// Sources that ignore their reader, of Node.js and of the web. A burst and a writer that waits are fine.
import { once } from 'node:events';
import { Readable, Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';

const createSink = () => new Writable({ objectMode: true, writev: (_rows, done) => void setImmediate(done) });
const [burst, patient, source] = [createSink(), createSink(), new Readable({ read() {} })];
let queue;
const web = new ReadableStream({ start: (controller) => void (queue = controller) });

for (let row = 0; row < 20_000; row++) burst.write(row);
for (let page = 0; page < 20; page++) {
  await nextTurn();
  for (let row = 0; row < 100; row++) {
    source.push(Buffer.alloc(10_000)); // finds: ignored-backpressure: … at least … MB were waiting in its buffer.
    queue.enqueue(row); // finds: ignored-backpressure: … at least … objects were waiting in its buffer.
    if (!patient.write(row)) await once(patient, 'drain');
  }
}
await web.cancel();
