// The worker that loads and compares two traces, so that this doesn't block the extension host.

import { existsSync } from 'node:fs';
import { parentPort, workerData } from 'node:worker_threads';
import type { Difference, RunName } from '../../analysis/diff/difference.ts';
import type { ComparedTrace } from '../../analysis/diff/step.ts';
import { loadForComparison } from '../../host/traces/loadTrace.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { isTraceOfSearch } from '../../ownFiles/ownNames.ts';
import type { ShownDifference } from '../../protocol/comparison.ts';
import { describeComparison } from '../../report/comparison.ts';
import { editorWording } from '../../text/editorWording.ts';
import { setLocale } from '../../text/translate.ts';
import { bookmarkOf } from '../../viewmodel/bookmarks.ts';
import type { CompareMessage, CompareRequest, ShownPlace } from './shownComparison.ts';

const { files, ignoredRules, texts, language } = workerData as CompareRequest;
setLocale(texts, language, editorWording);

function post(message: CompareMessage): void {
  parentPort!.postMessage(message);
}

function load(run: RunName): ComparedTrace {
  post({ kind: 'reading', run });
  const file = files[run];
  return { ...loadForComparison([file, runFolderOf(file)].find(existsSync) ?? file), isOfSearch: isTraceOfSearch(file) };
}

const runs = { A: load('A'), B: load('B') };
post({ kind: 'aligning' });
const comparison = describeComparison(runs, ignoredRules);
const withBookmarks = (difference: Difference): ShownDifference<ShownPlace> => ({
  ...difference,
  places: difference.places.map(({ evidence, ...place }) => ({ ...place, bookmark: bookmarkOf(runs[place.run].trace, evidence) })),
});
const [differences, folded] = [comparison.differences.map(withBookmarks), comparison.folded.map(withBookmarks)];
post({ kind: 'done', comparison: { ...comparison, differences, folded } });
