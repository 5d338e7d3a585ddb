// A transform stream has no destination.
import { once } from 'node:events';
import { Readable, Transform } from 'node:stream';

const copy = new Transform({
  objectMode: true,
  transform(row, _encoding, done) {
    done(null, row);
  },
});
Readable.from(Array(99).keys()).pipe(copy); // finds: exited-early: Nothing reads a stream that this line creates or pipes into, …
await once(copy, 'finish');
