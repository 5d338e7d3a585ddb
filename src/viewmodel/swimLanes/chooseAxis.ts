// Lays out swim-lanes in real or in logical time.

import type { Step } from '../../analysis/steps/findSteps.ts';
import { poolsOf } from '../../analysis/workload/pools.ts';
import { foldTime } from '../../layout/folds.ts';
import { type ChosenRows, layoutChosenRows } from '../../layout/rows/ownRows.ts';
import type { SwimLanes } from '../../layout/rows/rowLayout.ts';
import type { RowLayout, RowOptions } from '../../layout/rows.ts';
import { placeSteps } from '../../layout/steps/placeSteps.ts';
import { wantsTwoLines, withHighBars } from '../../layout/steps/twoLines.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { firstViewOf } from '../../protocol/firstView.ts';
import { describeSteps } from './describeSteps.ts';
import { stoppedCallsOf } from './stoppedCalls.ts';

/** Steps that start within this part of the run are less than 60 pixels apart in a usual view, which is too little for any label. */
const crowdedShare = 1 / 12;
/** Beyond this, logical time needs many screens, and real time is the better first sight. */
const maxOpeningWidth = 3000;

/** Rows without steps are always in real time. */
export function layoutOnAxis(index: TraceIndex, chosen: ChosenRows, options: RowOptions, earlier?: RowLayout): RowLayout {
  const layout = layoutChosenRows(index, chosen, options, earlier);
  const { steps = [], swimLanes } = chosen;
  const { axis = 'real', subject, showsRepetitions } = options;
  if (swimLanes === undefined || steps.length === 0 || axis === 'real') return layout;
  const isWanted = axis === 'logical' || subject !== undefined || stoppedCallsOf(index.trace).size > 0;
  // The axis of a running program must not change from one update to the next.
  const mayOpenInIt = options.swimLanes === 'ifSmall' && index.trace.header.ended !== null && opensInSteps(index);
  if (!isWanted && !(mayOpenInIt && areCrowded(steps, swimLanes))) return layout;
  const content = describeSteps(index, layout, steps, chosen.finding);
  const onOneLine = placeSteps(content, !showsRepetitions);
  if (!isWanted && !showsRepetitions && onOneLine.width > maxOpeningWidth) return layout;
  const picture = wantsTwoLines(layout.rows, onOneLine.width) ? placeSteps(content, !showsRepetitions, true) : onOneLine;
  const rows = picture.hasTwoLines ? withHighBars(layout.rows) : layout.rows;
  return { ...layout, rows, own: { ...layout.own!, swimLanes: { ...swimLanes, folds: [], picture } } };
}

function opensInSteps({ trace }: TraceIndex): boolean {
  return firstViewOf({ isSmall: true, hasPool: poolsOf(trace).length > 0 }) === 'steps';
}

/** Whether a third of the steps can't be told from the step before them on their thread. */
function areCrowded(steps: readonly Step[], { folds, durationNs }: SwimLanes): boolean {
  const minDistanceNs = foldTime(folds, durationNs) * crowdedShare;
  const crowded = [...Map.groupBy(steps, ({ thread }) => thread).values()].flatMap((own) =>
    own.slice(1).filter(({ fromNs }, at) => fromNs - own[at].fromNs < minDistanceNs),
  );
  return 3 * crowded.length >= steps.length;
}
