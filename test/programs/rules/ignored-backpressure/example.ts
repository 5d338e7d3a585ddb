// The rows are produced faster than they are stored.
import { Writable } from 'node:stream';
import { setImmediate as nextTurn } from 'node:timers/promises';

const table = new Writable({ objectMode: true, writev: (_rows, done) => void setTimeout(done, 10) });

table.cork();
for (let page = 0; page < 20; page++) {
  await nextTurn();
  for (let row = 0; row < 100; row++) table.write({ page, row }); // finds: ignored-backpressure: This line keeps writing to a stream that is full: at least … objects were waiting in its buffer.
}
table.end();
