// Eight loops share the work.
import { stat } from 'node:fs/promises';

let remaining = 600;
async function work() {
  while (remaining-- > 0) await stat(import.meta.filename);
}

await Promise.all(Array.from({ length: 8 }, work));
