// Streams that stop although no `await` shows it. The last ones are read later, or only in part.
import { PassThrough, Readable } from 'node:stream';

const numbers = () => Readable.from(new Array(100).keys());
const pass = () => new PassThrough({ objectMode: true });

const last = pass();
numbers().pipe(pass()).pipe(last); // finds: never-settled: Nothing reads a stream that this line creates or pipes into, …
ReadableStream.from([1, 2]).pipeThrough(new TransformStream()); // finds: never-settled: Nothing reads a stream that this line creates or pipes into, …

const late = numbers().pipe(pass());
(function wait(turns) { turns === 0 ? late.resume() : setTimeout(wait, 15, turns - 1); })(10);
for await (const _ of numbers().pipe(pass())) break;
