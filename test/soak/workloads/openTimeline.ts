// Opens a trace like the timeline of the editor, and prints how long the first rows and the whole excerpt take.

import { readRecordedRun } from '../../../src/host/traces/readRecordedRun.ts';
import { defaultRowOptions } from '../../../src/layout/rows.ts';
import { openRun } from '../../../src/viewmodel/openRun.ts';

const pause = (): Promise<void> => new Promise((resume) => setImmediate(resume));
const rowOptions = defaultRowOptions;

const startedMs = performance.now();
const source = openRun(readRecordedRun(process.argv[2]), pause)();
const { rows } = await source.rows(rowOptions);
const firstRowsMs = performance.now() - startedMs;
await source.whenComplete?.();
await source.minimap(1000);
console.log(JSON.stringify({ rows: rows.length, firstRowsMs, completeMs: performance.now() - startedMs }));
