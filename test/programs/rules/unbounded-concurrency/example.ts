// All files are requested at once, but libuv has only four threads.
import { stat } from 'node:fs/promises';

async function measure(files: string[]) {
  return await Promise.all(files.map((file) => stat(file))); // finds: unbounded-concurrency: measure started 1,000 requests to the libuv thread pool concurrently…
}

await measure(Array(1000).fill(import.meta.filename));
