// The queue of the pool is long, but its requests are quick.

import { stat } from 'node:fs/promises';

await Promise.all(Array.from({ length: 80 }, () => stat(import.meta.filename)));
