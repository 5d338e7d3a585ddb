// Opens a trace as the timeline does, and requests each kind of answer.

import { readFileSync } from 'node:fs';
import { readers } from '../../support/fuzz/readEverything.ts';

await readers.timeline!(readFileSync(process.argv[2]!));
