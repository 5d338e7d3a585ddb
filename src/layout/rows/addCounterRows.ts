// The row "CPU", which compares the CPU time that the program wanted with what it got. All other counters are below it,
// except those that show why a process ran out of memory.

import { findFullHeaps } from '../../analysis/failures/fullHeaps.ts';
import type { LaneIndex } from '../../model/trace/indexes.ts';
import { t, translateCount } from '../../text/translate.ts';
import { type CounterTrack, formatCounter } from '../counters/counterTracks.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { foldedRow } from './foldedRow.ts';
import type { NewRow, RowBuilder } from './rowBuilder.ts';

const cpuSize = { height: 52, barTop: 8, barHeight: 38 };
const maxExpandedProcesses = 4;
const maxFullHeaps = 3;

export function addFullHeapRows(builder: RowBuilder, index: TraceIndex): void {
  if (findFullHeaps(index.trace).length > 0) builder.startSection(t('Memory'));
  for (const lane of fullHeapLanes(index)) addCounter(builder, index, { kind: 'system', lane, ...cpuSize });
}

function fullHeapLanes({ trace }: TraceIndex): ReadonlySet<LaneIndex> {
  const last = findFullHeaps(trace).slice(-maxFullHeaps);
  return new Set(last.map(({ lane }) => lane));
}

export function addCounterRows(builder: RowBuilder, index: TraceIndex): void {
  const { trace, children, counters } = index;
  const { lanes, laneOrder } = trace;
  const namesOf = (list: readonly LaneIndex[]): string[] => list.map((lane) => lanes[lane].name);
  for (const machine of laneOrder.filter((lane) => lanes[lane].kind === 'machine')) {
    const processes = children[machine].filter((lane) => lanes[lane].kind === 'process');
    if (processes.length === 0) continue;
    const row = { lane: machine, startsBlock: true, collapsible: true, collapsed: true };
    const named = (label: string): string =>
      (trace.header.merged?.machines.length ?? 0) > 1 ? `${label} · ${lanes[machine].name}` : label;
    if (counters.has(machine)) addCounter(builder, index, { ...row, ...cpuSize, kind: 'cpu', label: named('CPU'), facts: '' });
    else builder.add({ ...foldedRow(machine, named(t('Processes')), namesOf(processes)), ...row }, 'nothing');
    for (const lane of processes) {
      const own = countersBelow(index, lane);
      const folding = { collapsible: own.length > 0, collapsed: processes.length > maxExpandedProcesses };
      builder.add(
        { ...foldedRow(lane, lanes[lane].name, [`pid ${lanes[lane].pid}`]), ...folding, kind: 'process', lane, level: 1 },
        'nothing',
      );
      addCounters(builder, index, own, 2);
    }
    addCounters(builder, index, countersBelow(index, machine), 1);
  }
}

function countersBelow(index: TraceIndex, parent: LaneIndex): readonly LaneIndex[] {
  const shownAbove = fullHeapLanes(index);
  return index.children[parent].filter((lane) => index.trace.lanes[lane].kind === 'system' && !shownAbove.has(lane));
}

/** Replay nests the lanes of counters at most three deep. */
function addCounters(builder: RowBuilder, index: TraceIndex, lanes: readonly LaneIndex[], level: number): void {
  for (const lane of lanes) {
    const below = countersBelow(index, lane);
    if (builder.options.hideIdle && below.length === 0 && isIdle(index, lane)) continue;
    addCounter(builder, index, { kind: 'system', lane, level, collapsible: below.length > 0, collapsed: true });
    addCounters(builder, index, below, level + 1);
  }
}

function addCounter(builder: RowBuilder, { counters }: TraceIndex, row: NewRow): void {
  const track = builder.isHidden(row.level ?? 0, row.lane) ? undefined : counters.of(row.lane);
  if (track === undefined) builder.add(row, 'nothing');
  else builder.add({ facts: track.facts, top: scaleOf(track), ...row }, 'counter');
}

/** A single number would read as the CPUs that the machine has. */
function scaleOf({ unit, top }: CounterTrack): string {
  return unit === 'cpus' ? `0–${translateCount(top, 'CPU', 'CPUs')}` : formatCounter(unit, top);
}

function isIdle({ counters }: TraceIndex, lane: LaneIndex): boolean {
  return counters.of(lane)?.layers.every(({ steps }) => steps.value.every((value) => value === 0)) ?? false;
}
