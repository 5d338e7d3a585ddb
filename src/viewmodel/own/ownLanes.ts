// Lays out the own lanes of an item or the swim-lanes, which replace all other rows.

import { layoutChosenRows } from '../../layout/rows/ownRows.ts';
import { layoutRows, type RowLayout, type RowOptions } from '../../layout/rows.ts';
import { earlierStartsOf } from '../../layout/threads/earlierStarts.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { firstViewOf } from '../../protocol/firstView.ts';
import { layoutActivities } from '../activities/activityLanes.ts';
import type { TraceOrigin } from '../overview.ts';
import { traitsOf } from '../runTraits.ts';
import { statisticsScopeOf, wholeScope } from '../statistics/scope.ts';
import { layoutOnAxis } from '../swimLanes/chooseAxis.ts';
import { rowsOfSmallRun, swimLaneRows } from '../swimLanes/swimLaneRows.ts';
import { tableKindOf } from '../table/tableSpans.ts';
import { involvedRows } from './involvedRows.ts';
import { stopRows } from './stopRows.ts';
import { waterfallRows } from './waterfallRows.ts';

/** Null if the options have no subject, or the trace no longer has it. */
export function layoutOwnLanes(index: TraceIndex, options: RowOptions, earlier?: RowLayout): RowLayout | null {
  const { subject } = options;
  const { tasks, spans } = index.trace;
  if (subject?.calls !== undefined) return layoutOnAxis(index, involvedRows(index, subject), options, earlier);
  if (subject?.kind === 'task' && subject.index < tasks.count)
    return layoutOnAxis(index, stopRows(index, subject.index, options.debugged), options, earlier);
  const isActivity = subject?.kind === 'span' && subject.index < spans.count && tableKindOf(spans, subject.index) !== undefined;
  return isActivity ? layoutChosenRows(index, waterfallRows(index, subject.index, options.toggled), options, earlier) : null;
}

/** Null if the overview is to be shown. A live run that has outgrown its swim-lanes does not return to them. */
export function layoutSwimLanes(index: TraceIndex, origin: TraceOrigin, options: RowOptions, earlier?: RowLayout): RowLayout | null {
  const { swimLanes, swimLaneArea: area } = options;
  if (swimLanes === undefined) return null;
  const hasActivities = canShowActivities(index, options, earlier);
  if (swimLanes === 'always') {
    if (hasActivities) return layoutActivities(index, origin, options, earlier);
    const scope = area === undefined ? wholeScope(index.trace) : statisticsScopeOf(index.trace, layoutRows(index, options, earlier), area);
    return layoutOnAxis(index, swimLaneRows(index, scope), options, earlier);
  }
  const hasOutgrown = earlier?.options.swimLanes === 'ifSmall' && earlier.own === undefined;
  // Only the overview folds the starts that a watcher has replaced.
  const hasEarlierStarts = earlierStartsOf(index.trace).size > 0;
  const rows = hasActivities || origin.isPartial || hasOutgrown || hasEarlierStarts ? null : rowsOfSmallRun(index, earlier);
  const view = firstViewOf({ hasActivities, isSmall: rows !== null });
  if (view === 'activities') return layoutActivities(index, origin, options, earlier);
  return view === 'steps' ? layoutOnAxis(index, rows!, options, earlier) : null;
}

/** Only calls have steps, and an area is one of calls. The first request of a live run does not take away what the user is looking at. */
function canShowActivities(
  { trace }: TraceIndex,
  { axis, swimLaneArea, isHeld, debugged }: RowOptions,
  earlier: RowLayout | undefined,
): boolean {
  if (axis === 'logical' || swimLaneArea !== undefined) return false;
  const hasStopInLanes = debugged !== undefined && debugged.stops.length > 0 && earlier?.options.subject === undefined;
  const keepsLanes = isHeld || (hasStopInLanes && earlier?.own !== undefined);
  if (keepsLanes && earlier !== undefined && earlier.own?.swimLanes?.activities === undefined) return false;
  return traitsOf(trace).hasActivities === true;
}
