// The worker that loads and compares two traces, so that this doesn't block the extension host.

import { existsSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import { compareTraces } from '../../analysis/diff/compareTraces.ts';
import type { RunName } from '../../analysis/diff/difference.ts';
import type { ComparedTrace } from '../../analysis/diff/step.ts';
import { loadForComparison } from '../../host/traces/loadTrace.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { bookmarkOf } from '../../viewmodel/bookmarks.ts';
import type { CompareMessage, CompareRequest } from './shownComparison.ts';

const { files, ignoredRules } = workerData as CompareRequest;

function post(message: CompareMessage): void {
  parentPort!.postMessage(message);
}

function load(run: RunName): ComparedTrace {
  post({ kind: 'reading', run });
  const file = files[run];
  return loadForComparison([file, runFolderOf(file)].find(existsSync) ?? file);
}

const runs = { A: load('A'), B: load('B') };
post({ kind: 'aligning' });
const comparison = compareTraces(runs.A, runs.B, ignoredRules);
const differences = comparison.differences.map((difference) => ({
  ...difference,
  places: difference.places.map(({ evidence, ...place }) => ({ ...place, bookmark: bookmarkOf(runs[place.run].trace, evidence) })),
}));
post({ kind: 'done', comparison: { ...comparison, differences } });
