// A filter returns without calling its callback. The stream before it is only held up.
import { Readable, Transform, type TransformCallback } from 'node:stream';
import { pipeline } from 'node:stream/promises';

class Copy extends Transform {
  override _transform(row: number, _encoding: string, done: TransformCallback): void {
    done(null, row);
  }
}

class Filter extends Transform {
  override _transform(row: number, _encoding: string, done: TransformCallback): void {
    if (row !== 3) done(null, row); // finds: exited-early: A call of _transform took a path here that does not call done.
  }
}

export const filter: Transform = new Filter({ objectMode: true }).resume();
await pipeline(Readable.from(new Array(100).keys()), new Copy({ objectMode: true }), filter);
