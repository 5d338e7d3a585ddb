// The limits of the workers that read traces.

import type { ResourceLimits } from 'node:worker_threads';

/** Node.js would reserve up to 192 MB for new objects. */
export const workerLimits: ResourceLimits = { maxYoungGenerationSizeMb: 24 };
