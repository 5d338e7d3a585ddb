// Describes the calls, commands and outgoing calls of a selected request or test.

import { type Work, workOfActivity } from '../../analysis/attribution/workTree.ts';
import { isWatched } from '../../analysis/coverage.ts';
import { isFailedActivity } from '../../layout/activityRows.ts';
import { inputLabels } from '../../layout/calls/callInputs.ts';
import { spanName } from '../../layout/spanName.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { handlerCodes, outcomeCode } from '../../model/codes.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { taskEnd } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { WorkRow, WorkTree } from '../../protocol/workTree.ts';
import { describeUnowned } from '../../report/commandOwners.ts';
import { displayName } from '../../text/displayName.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t } from '../../text/translate.ts';

/** More would hide the rest of the page. */
const maxRows = 100;

export function describeWork(index: TraceIndex, activity: SpanIndex): WorkTree {
  const { trace } = index;
  const [fromNs, toNs] = [trace.spans.startNs.at(activity), endOfSpan(index, activity)];
  const shareOf = (atNs: Nanoseconds): number => Math.max(0, Math.min(1, (atNs - fromNs) / (toNs - fromNs || 1)));
  const rows: WorkRow[] = [];
  let omitted = 0;
  for (const work of workOfActivity(trace, activity)) {
    if (rows.length < maxRows) rows.push(rowOf(index, work, shareOf));
    else omitted++;
  }
  const notes = [
    omitted > 0 && t('… {0} more', formatCount(omitted)),
    isWatched(trace, activity)
      ? t('At level watch, short calls and fast commands are missing.')
      : rows.length === 0 && describeNoWork(trace, activity),
    describeUnowned(trace, activity),
  ];
  return { rows, note: notes.filter(Boolean).join(' ') };
}

function rowOf(index: TraceIndex, { item, depth, basis, startNs }: Work, shareOf: (atNs: Nanoseconds) => number): WorkRow {
  const { trace } = index;
  const { tasks, strings } = trace;
  const [label, source, endNs, hasFailed] =
    item.kind === 'task'
      ? [
          inputLabels(index.trace, item.index)[0] ?? displayName(strings[tasks.name[item.index]]),
          sourceLocation(trace, tasks.source[item.index]),
          taskEnd(trace, item.index),
          tasks.outcome[item.index] === outcomeCode.rejected,
        ]
      : [spanName(trace, item.index), null, endOfSpan(index, item.index), isFailedActivity(trace, item.index)];
  const remarks = [hasFailed && t('failed'), basis === 'presumed' && t('presumed')].filter(Boolean).join(', ');
  return { select: item, depth, label, source, remarks, time: formatDuration(endNs - startNs), from: shareOf(startNs), to: shareOf(endNs) };
}

export function describeNoWork({ spans }: Trace, activity: SpanIndex): string {
  return handlerCodes.has(spans.kind[activity])
    ? t('No async function, command or outgoing call is known to belong to this job or handler.')
    : t('No async function, command or outgoing call is known to belong to this request or test.');
}
