// Prints the warnings of `trace-concurrency/register`.

import { writeSync } from 'node:fs';
import { valueOrNull } from '../../host/valueOrNull.ts';

/** Does not create `process.stderr`, which would change the mode of its descriptor. */
export function warn(text: string): void {
  valueOrNull(() => writeSync(2, `trace-concurrency: ${text}\n`));
}
