// Narrates one variant: run this file with Trace Concurrency to see its messages.

import { experiments } from '../src/lab.ts';
import { runLab } from '../src/runtime/driver.ts';

const [variant = 'bully', ...seed] = process.argv.slice(2);
await runLab(experiments, [variant, ...seed]);
