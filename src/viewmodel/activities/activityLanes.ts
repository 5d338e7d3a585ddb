// Lays out a lane for each request, job or test, which unfolds into its calls and all that it has caused.

import { giveUpMarksOf } from '../../analysis/abandoned/marks.ts';
import { exactNameOf } from '../../analysis/activities/exactName.ts';
import { omittedRequests } from '../../analysis/activities/omittedRequests.ts';
import { waterfallOf } from '../../analysis/attribution/waterfall.ts';
import { isWatched } from '../../analysis/coverage.ts';
import { extentOfFlow } from '../../analysis/flows/flows.ts';
import { observationsOf } from '../../analysis/observations.ts';
import { tasksThatRanFor } from '../../analysis/workload/activityTime.ts';
import { isFailedActivity, outcomeLabel } from '../../layout/activityRows.ts';
import { type ChosenRow, layoutChosenRows } from '../../layout/rows/ownRows.ts';
import { itemKey } from '../../layout/rows/rowKey.ts';
import type { ActivityList } from '../../layout/rows/rowLayout.ts';
import type { RowLayout, RowOptions } from '../../layout/rows.ts';
import { endOfSpan } from '../../layout/tiles/gatherSpans.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { servedKinds, spanCode } from '../../model/codes.ts';
import { runDuration } from '../../model/trace/excerpt.ts';
import type { SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { describeOmittedHandlers } from '../../report/activityCounts.ts';
import { formatCount } from '../../text/format.ts';
import { t } from '../../text/translate.ts';
import { describeNoWork } from '../detail/describeWork.ts';
import type { TraceOrigin } from '../overview.ts';
import { rowsOfSendsBefore, summaryRows, withFlow } from '../own/flowRows.ts';
import type { ItemRow } from '../own/rowParts.ts';
import { workRows } from '../own/workRows.ts';
import { durationText, statusOf } from '../table/cells.ts';
import { countActivities } from '../table/tableSpans.ts';
import { captionOf } from './captionOf.ts';
import { foldPauses, widthOfFolds } from './foldPauses.ts';
import { failedAndLatestTests, heldList, isDetailed, latestServed, maxListed, showsFlows } from './listActivities.ts';
import { nameHidden } from './nameHidden.ts';

/** Below one request or test. */
const maxWorkRows = 200;
/** On the lane of the request itself. */
const maxOuterCalls = 20;
const firstErrorStatus = 400;

/** O(listed requests and their work), after what the analyses compute once per trace. */
export function layoutActivities(index: TraceIndex, origin: TraceOrigin, options: RowOptions, earlier?: RowLayout): RowLayout {
  const { trace } = index;
  const durationNs = runDuration(trace.header);
  const list = listOf(index, options, earlier?.own?.swimLanes?.activities);
  const isServing = list.kind === 'served' && origin.isGrowing === true;
  const pauses = foldPauses(livesOf(index, list.spans), durationNs, list.foldNs, isServing ? 'idle' : 'pause');
  const folds = nameHidden(index, pauses, list.kind);
  const lanes = list.spans.flatMap((span) => rowsOfActivity(index, span, options));
  const note = noteRow(trace, origin, list);
  // The note is at the end of the list that is in view first.
  const rows = list.kind === 'served' ? [...lanes, ...note] : [...note, ...lanes];
  return layoutChosenRows(index, { rows, messages: [], swimLanes: { durationNs, folds, activities: list } }, options, earlier);
}

function listOf(index: TraceIndex, { isHeld }: RowOptions, earlier: ActivityList | undefined): ActivityList {
  const { spans, header, spansUntilNs } = index.trace;
  const kind = countActivities(spans).test > 0 ? 'test' : 'served';
  const version = `${kind} ${spans.count} ${header.durationNs} ${spansUntilNs} ${header.ended === null}`;
  // Unfolding a lane changes no other one.
  if (earlier?.version === version) return earlier;
  const current = kind === 'test' ? failedAndLatestTests(index) : latestServed(index);
  const listed = isHeld && earlier?.kind === kind ? heldList(earlier.spans, current) : current;
  const lives = livesOf(index, listed);
  const isFull = current.some((span) => !listed.includes(span));
  const lacksLatest = kind === 'served' && (isFull || hasOmittedAfter(index.trace, lives));
  return { kind, version, spans: listed, foldNs: widthOfFolds(lives), lacksLatest };
}

/** Whether requests were only counted after all these had ended. */
function hasOmittedAfter(trace: Trace, lives: readonly { readonly to: number }[]): boolean {
  const lastNs = Math.max(...lives.map(({ to }) => to));
  return observationsOf(trace, 'omittedRequests', 'omittedHandlers').some(({ timeNs }) => timeNs > lastNs);
}

/** A life includes the whole flow, and the work that went on after a caller gave up. */
function livesOf(index: TraceIndex, spans: readonly SpanIndex[]): readonly { readonly from: number; readonly to: number }[] {
  const marks = giveUpMarksOf(index.trace).span;
  const hasFlows = showsFlows(index.trace);
  return spans.map((span) => ({
    from: index.trace.spans.startNs.at(span),
    to: Math.max(endOfSpan(index, span), marks.get(span)?.toNs ?? 0, hasFlows ? extentOfFlow(index.trace, span).endNs : 0),
  }));
}

function rowsOfActivity(index: TraceIndex, span: SpanIndex, { toggled }: RowOptions): readonly ChosenRow[] {
  const { trace } = index;
  const { spans, strings } = trace;
  const item = { kind: 'span', index: span } as const;
  const isUnfolded = toggled.includes(itemKey(item));
  const work = isUnfolded || isDetailed(trace) ? waterfallOf(trace, span).work.slice(1) : null;
  const outer = work?.flatMap((each) => (each.depth === 1 && each.item.kind === 'task' ? [each.item.index] : [])) ?? [];
  const tasks = outer.slice(0, maxOuterCalls);
  // The body of a synchronous test is no call of its own.
  const isSynchronousTest = work?.length === 0 && spans.kind[span] === spanCode.test;
  const drawn = isSynchronousTest
    ? { tasks: tasksThatRanFor(trace, span).slice(0, maxOuterCalls), fromNs: spans.startNs.at(span) }
    : { tasks, fromNs: 0, ...(work !== null && { activity: span }) };
  const own: ItemRow = {
    kind: 'item',
    item,
    label: work === null ? strings[spans.name[span]] : exactNameOf(trace, span),
    level: 0,
    facts: durationText(index, span),
    result: {
      text: spans.status[span] > 0 ? statusOf(trace, span) : outcomeLabel(trace, span),
      isFailure: isFailedActivity(trace, span),
      isRefusal: !isFailedActivity(trace, span) && spans.status[span] >= firstErrorStatus,
    },
    caption: captionOf(index, span),
    calls: drawn,
    collapsible: isUnfolded || work?.length !== 0,
  };
  const hidden = isUnfolded || work === null ? [] : work;
  const lane = showsFlows(trace) ? withFlow(index, own, span, hidden) : own;
  if (!isUnfolded) return [lane];
  const below = workRows(index, work!, toggled, maxWorkRows);
  const note = noteOnWork(trace, span, below.count);
  return [
    lane,
    ...rowsOfSendsBefore(index, span, 1),
    ...below.rows,
    ...summaryRows(trace, span),
    ...(note === null ? [] : [{ kind: 'heading', label: '', note } as const]),
  ];
}

function noteOnWork(trace: Trace, span: SpanIndex, count: number): string | null {
  if (count > maxWorkRows) return t('Showing {0} of {1} rows.', formatCount(maxWorkRows), formatCount(count));
  if (isWatched(trace, span)) return t('At level watch, short calls and fast commands are missing.');
  return count === 0 ? describeNoWork(trace, span) : null;
}

/** Nothing if the lanes are all that there are. */
function noteRow(trace: Trace, { isPartial }: TraceOrigin, { kind, spans, lacksLatest }: ActivityList): readonly ChosenRow[] {
  const counts = countActivities(trace.spans);
  const count = kind === 'test' ? counts.test : servedKinds.reduce((sum, each) => sum + counts[each], 0);
  const hasOnlyRequests = count === counts[kind === 'test' ? 'test' : 'request'];
  const omitted = kind === 'served' ? omittedRequests(trace).count : 0;
  const isCut = spans.length >= maxListed && spans.length < count;
  const note = [
    trace.spansUntilNs !== undefined && t('The latest records have not been read yet.'),
    lacksLatest && (hasOnlyRequests ? t('The latest requests have no lane.') : t('The latest flows have no lane.')),
    isCut &&
      (hasOnlyRequests
        ? t('The table also lists the requests that have no lane.')
        : t('The table also lists the activities that have no lane.')),
    (isPartial || trace.header.excerpt !== null) && t('Only the loaded part of the run is listed.'),
    omitted > 0 && t('Under heavy load, {0} more requests were counted but not recorded.', formatCount(omitted)),
    kind === 'served' && describeOmittedHandlers(trace),
    !isDetailed(trace) && t('Unfold a lane for its details.'),
  ].filter(Boolean);
  const label = isCut ? t('{0} of {1}', formatCount(spans.length), formatCount(count)) : '';
  return note.length === 0 ? [] : [{ kind: 'heading', label, note: note.join(' ') }];
}
