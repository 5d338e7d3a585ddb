// Says what a trace lacks, and which threads were therefore not fully checked.

import { threadHas, traceHas } from '../analysis/coverage.ts';
import { describeCutSearches } from '../analysis/cutSearches.ts';
import { hasUnknownSender } from '../analysis/nodes/checkInvariants.ts';
import { familyName, threadName } from '../analysis/threadNames.ts';
import { addonsWithSockets, hasUnseenSockets } from '../analysis/unseenSockets.ts';
import type { TraceLevel } from '../model/contract/levels.ts';
import type { RunTotals } from '../model/trace/runTotals.ts';
import type { Trace } from '../model/trace/trace.ts';
import { formatCount, formatQuantity } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { endingOf } from './ending.ts';
import { describeExtent, extentOf, mayNeedInclude } from './extent.ts';
import { describeLostSamples } from './lostSamples.ts';

type Run = Pick<RunTotals, 'header' | 'lanes' | 'threads'>;

const levelTexts: Readonly<Record<TraceLevel, readonly string[]>> = {
  full: [],
  watch: ['Level watch omits short calls and waits, so some problems are found only with --level full.'],
  mixed: ['Only part of the run has full detail, so some problems are found only with --level full.'],
};

/** Every report starts with this, because its lack of findings says nothing. */
export const uninstrumentedText =
  "None of your files was instrumented, so most problems can't be found. If your code is inside node_modules, record it with --include PATH.";

const maxNamedThreads = 5;

/** What was not recorded, one text each. */
export function missingTexts(run: Run): readonly string[] {
  const { level, gaps, lost, lostAtMost, isUninstrumented, hasCoverage } = run.header;
  // If the number is exact, the gaps contain it.
  const losses = lost === lostAtMost ? [] : [`up to ${formatQuantity(lostAtMost, 'record')} lost`];
  return [
    ...(isUninstrumented && !hasCoverage ? [uninstrumentedText] : []),
    ...gaps,
    ...losses,
    ...levelTexts[level].map((text) => withThreadNames(text, run)),
  ];
}

/**
 * What an analysis of the trace could not see, one text each.
 * @param damage - why a part of the trace could not be read; null if all of it was
 * @param skipped - texts for the parts of a long run that were not loaded
 */
export function missingFromAnalysis(trace: Trace, damage: string | null, skipped: readonly string[]): readonly string[] {
  return [
    ...(damage === null ? [] : [`The trace is damaged. Only the part before the damage was read: ${damage}`]),
    ...skipped,
    ...missingTexts(trace).filter((text) => text !== uninstrumentedText || mayNeedInclude(trace)),
    ...describeCutSearches(trace),
    ...describeLostSamples(trace),
    ...describeUnseenMessages(trace),
    ...(trace.header.unrecorded ?? []),
  ];
}

export function describeUnseenMessages(trace: Trace): readonly string[] {
  return [
    ...describeAddons(trace),
    ...(hasUnknownSender(trace) ? [t('Some messages between instances have an unknown sender, so their arrows have no start.')] : []),
  ];
}

export function describeAddons(trace: Trace): readonly string[] {
  return addonsWithSockets(trace).map((name) =>
    t('Messages may be missing: the addon {0} can open sockets of its own, which are not recorded.', name),
  );
}

/** Null if the trace has a thread, or had one whose records have expired. */
export function describeEmptyRun({ header, threads }: Run): string | null {
  if (threads.length > 0 || header.dropped > 0) return null;
  return 'Nothing was recorded. The command did not start a supported Node.js, it removed NODE_OPTIONS, or no record could be written.';
}

/** Whether the lack of findings speaks for the whole run. A program that was stopped may have been hanging. */
export function isWhole(trace: Trace): boolean {
  const { ended, excerpt, gaps } = trace.header;
  return (
    endingOf(ended) === 'succeeded' &&
    excerpt === null &&
    extentOf(trace) === 'checked' &&
    traceHas(trace, 'all records') &&
    gaps.length + describeCutSearches(trace).length === 0
  );
}

export function describeNoFindings(trace: Trace): string {
  const { header } = trace;
  const extent = extentOf(trace);
  if (extent !== 'checked') return describeExtent(extent, header);
  if (header.excerpt !== null || header.dropped > 0) return t('No problems found in this part of the run');
  if (!traceHas(trace, 'level full'))
    return withThreadNames(t('No problems found. Some can be found only at the recording level "full".'), trace);
  const hasGaps = !traceHas(trace, 'no gaps') || header.gaps.length > 0 || hasUnseenSockets(trace);
  if (hasGaps || describeCutSearches(trace).length > 0) return t('No problems found in what was recorded');
  if (header.ended === null) return t('No problems found so far');
  return t('No problems found');
}

/** Adds the threads that lack full detail, unless all do. Rules that need it have skipped them. */
function withThreadNames(text: string, run: Run): string {
  const lacking = [...run.threads.keys()].filter((thread) => !threadHas(run, thread, 'level full'));
  if (lacking.length === run.threads.length) return text;
  const names = lacking
    .slice(0, maxNamedThreads)
    .map((thread) => nameOf(run, thread))
    .join(', ');
  const rest = lacking.length - maxNamedThreads;
  return `${text} ${t('Threads without full detail: {0}.', rest > 0 ? t('{0} and {1} more', names, formatCount(rest)) : names)}`;
}

/** Threads of the same file are numbered within an excerpt, so its names would not identify them. */
function nameOf(run: Run, thread: number): string {
  const { pid, threadId } = run.threads[thread];
  return run.header.excerpt === null ? threadName(run, thread) : `${familyName(run, thread)} (thread ${threadId} of process ${pid})`;
}
