// The overview of a trace: title, counts, how the program ended, and missing data.

import { openingOf } from '../analysis/declared.ts';
import { isAboutMessages } from '../analysis/nodes/aboutMessages.ts';
import { verdictOf } from '../analysis/simulation.ts';
import { findUncalledFunctions } from '../analysis/workload/exercisedFunctions.ts';
import type { RowLayout } from '../layout/rows.ts';
import { earlierStartsOf } from '../layout/threads/earlierStarts.ts';
import { isRoleName } from '../model/source/factProbes.ts';
import { isSimulated } from '../model/stored/machine.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import { baseName } from '../model/trace/sourceLocation.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { LaneKind } from '../model/vocabulary.ts';
import type { Overview, RowList } from '../protocol/timelineSource.ts';
import { endingOf } from '../report/ending.ts';
import { describeExtent, extentOf } from '../report/extent.ts';
import { describeEnd } from '../report/outcome.ts';
import { titleOfRun } from '../text/runTitle.ts';
import { titleOfTests } from '../text/testTitle.ts';
import { t } from '../text/translate.ts';
import { tallyOf } from './activities/tallyOf.ts';
import { traitsOf } from './runTraits.ts';
import { countActivities } from './table/tableSpans.ts';

export interface TraceOrigin extends Pick<Overview, 'numbering' | 'isPartial'> {
  /** What is wrong with the trace file; null if it is intact. */
  readonly damage: string | null;
  /** Set for a snapshot of a run in progress. */
  readonly isGrowing?: true;
}

export function overviewOf(trace: Trace, { numbering, damage, isPartial }: TraceOrigin): Overview {
  const { header, lanes, laneOrder } = trace;
  const lanesOf = (kind: LaneKind): number => laneOrder.filter((lane) => lanes[lane].kind === kind).length;
  const ending = verdictOf(trace) === null ? endingOf(header.ended) : 'failed';
  const opening = openingOf(trace);
  const extent = extentOf(trace, damage !== null);
  const fields = {
    values: header.valueFields ?? [],
    states: header.stateFields ?? [],
    seen: header.messageFields ?? [],
    ...(header.instances && { instances: header.instances, included: header.includedPaths ?? [] }),
    ...(header.followedFields && { followed: header.followedFields }),
    // The first one that the user selects becomes the band.
    ...(header.changedFields && { changed: header.changedFields.toSorted((a, b) => Number(isRoleName(b)) - Number(isRoleName(a))) }),
  };
  const activities = countActivities(trace.spans);
  const tally = tallyOf(trace);
  const replacedThreads = earlierStartsOf(trace).size;
  return {
    title: opening?.title ?? titleOfRun(header),
    ...(opening && {
      declared: { command: titleOfRun(header), range: opening.view === 'messages' ? null : firstCallOf(trace, opening.at) },
    }),
    ...(titleOfTests(header.command) !== null && { command: header.command.map(baseName).join(' ') }),
    startedAt: header.startedAt,
    level: header.level,
    durationNs: header.durationNs,
    excerpt: header.excerpt,
    ...(header.standstills && { standstills: header.standstills }),
    counts: {
      tasks: trace.tasks.count,
      slices: trace.slices.count,
      events: trace.events.count,
      messages: trace.messages.count,
      machines: lanesOf('machine'),
      processes: lanesOf('process'),
      threads: trace.threads.length,
      lost: header.lost,
      lostAtMost: header.lostAtMost,
    },
    ...(Object.values(activities).some((count) => count > 0) && { activities }),
    ...(tally && { tally }),
    ...(isAboutMessages(trace) && { isAboutMessages: true }),
    ...traitsOf(trace),
    ...(Object.values(fields).some((names) => names.length > 0) && { fields }),
    ...(header.hasVariables && { values: trace.values === undefined ? 'none' : 'recorded' }),
    trigger: header.trigger ?? null,
    isPartial,
    numbering,
    ended: header.ended === null ? null : describeEnd(trace),
    ...(ending === 'succeeded' && { uncalled: findUncalledFunctions(trace) }),
    ...(header.imported && { isImported: true }),
    ...(isSimulated(header) && { isSimulated: true }),
    ...(header.hasVariables && { hasVariables: true }),
    failed: ending === 'failed',
    stopped: ending === 'stopped' || ending === 'detached',
    ...(replacedThreads > 0 && { replacedThreads }),
    ...(extent !== 'checked' && { whyUnchecked: describeExtent(extent, header) }),
    gaps: [...(damage === null ? [] : [t('The file is damaged: {0}.', damage)]), ...header.gaps],
    ...(header.unmatchedOptions !== undefined && { unmatchedOptions: header.unmatchedOptions }),
  };
}

/** Null unless it has ended. O(tasks). */
function firstCallOf({ lanes, tasks }: Trace, name: string): TimeRange | null {
  const lane = name === '' ? -1 : lanes.findIndex((each) => each.kind === 'taskGroup' && each.name === name);
  for (let task = 0; lane >= 0 && task < tasks.count; task++) {
    if (tasks.lane[task] !== lane) continue;
    const [fromNs, toNs] = [tasks.createdNs.at(task), tasks.settledNs.at(task)];
    return toNs > fromNs ? { fromNs, toNs } : null;
  }
  return null;
}

/** The first part of a trace doesn't show how busy its threads were. */
export function rowListOf({ isPartial }: TraceOrigin, { rows, own }: RowLayout, generation: number): RowList {
  const known = isPartial ? rows.map((row) => (row.kind === 'thread' ? { ...row, facts: '…' } : row)) : rows;
  return { rows: known, generation, swimLanes: own?.swimLanes ?? null };
}
