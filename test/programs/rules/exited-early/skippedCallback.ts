// A filter returns without calling its callback. The stream before it is only held up.
import { Readable, Transform, type TransformCallback } from 'node:stream';
import { pipeline } from 'node:stream/promises';

class Copy extends Transform {
  override _transform(row: number, _encoding: string, done: TransformCallback): void {
    done(null, row);
  }
}

class Filter extends Transform {
  // biome-ignore format: the comment must stay on this line
  override _transform(row: number, _encoding: string, done: TransformCallback): void { // finds: exited-early: _transform did not call its callback for a chunk, so the stream stopped.
    if (row !== 3) done(null, row);
  }
}

export const filter: Transform = new Filter({ objectMode: true }).resume();
await pipeline(Readable.from(new Array(100).keys()), new Copy({ objectMode: true }), filter);
