// Lays out the own lanes of an item or the swim-lanes, which replace all other rows.

import { layoutChosenRows } from '../../layout/rows/ownRows.ts';
import { layoutRows, type RowLayout, type RowOptions } from '../../layout/rows.ts';
import { earlierStartsOf } from '../../layout/threads/earlierStarts.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { firstViewOf } from '../../protocol/firstView.ts';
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
  if (subject?.kind === 'task' && subject.index < tasks.count) return layoutOnAxis(index, stopRows(index, subject.index), options, earlier);
  const isActivity = subject?.kind === 'span' && subject.index < spans.count && tableKindOf(spans, subject.index) !== undefined;
  return isActivity ? layoutChosenRows(index, waterfallRows(index, subject.index), options, earlier) : null;
}

/** Null if the overview is to be shown. A live run that has outgrown its swim-lanes does not return to them. */
export function layoutSwimLanes(index: TraceIndex, origin: TraceOrigin, options: RowOptions, earlier?: RowLayout): RowLayout | null {
  const { swimLanes, swimLaneArea: area, filter } = options;
  if (swimLanes === undefined || filter !== '') return null;
  if (swimLanes === 'always') {
    const scope = area === undefined ? wholeScope(index.trace) : statisticsScopeOf(index.trace, layoutRows(index, options, earlier), area);
    return layoutOnAxis(index, swimLaneRows(index, scope), options, earlier);
  }
  const hasOutgrown = earlier?.options.swimLanes === 'ifSmall' && earlier.options.filter === '' && earlier.own === undefined;
  // Only the overview folds the starts that a watcher has replaced.
  const hasEarlierStarts = earlierStartsOf(index.trace).size > 0;
  const rows = origin.isPartial || hasOutgrown || hasEarlierStarts ? null : rowsOfSmallRun(index);
  const view = firstViewOf({ hasActivities: traitsOf(index.trace).hasActivities, isSmall: rows !== null });
  return view === 'steps' ? layoutOnAxis(index, rows!, options, earlier) : null;
}
