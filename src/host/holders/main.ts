// The process that reads the heap snapshot of a traced program from its stdin, and writes only a `HolderReport` to a file.

import { readSync, renameSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { includeInUserCode } from '../../model/userCode.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { findHolders } from './findHolders.ts';
import { HeapGraph } from './heapGraph.ts';
import { readSnapshot } from './readSnapshot.ts';

const [, bundle, file, ...includedPaths] = process.argv as [string, string, string, ...string[]];
includeInUserCode(includedPaths);
const program = process.ppid;

/** The work is synchronous, so it asks between its steps. While it reads, it sees the end of its input instead. */
function exitIfOrphaned(): void {
  if (process.ppid !== program) process.exit(1);
}

const report = valueOrNull(() =>
  findHolders(new HeapGraph(readSnapshot((buffer) => readSync(0, buffer))), dirname(bundle), exitIfOrphaned),
);
writeFileSync(`${file}.part`, JSON.stringify(report), { flag: 'wx', mode: 0o600 });
renameSync(`${file}.part`, file);
