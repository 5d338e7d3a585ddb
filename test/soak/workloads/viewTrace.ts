// Opens a trace in a worker as the editor does, and requests each kind of answer. It is bundled first, as the product is.

import { readFileSync } from 'node:fs';
import { isMainThread, Worker } from 'node:worker_threads';
import { workerLimits } from '../../../src/extension/editor/workerLimits.ts';

if (isMainThread) new Worker(import.meta.filename, { argv: process.argv.slice(2), resourceLimits: workerLimits });
else {
  const { view } = await import('../../support/fuzz/readEverything.ts');
  const { buffer, byteOffset, length } = readFileSync(process.argv[2]!);
  await view(length === buffer.byteLength ? buffer : buffer.slice(byteOffset, byteOffset + length));
}
