// Creates the lanes of a trace: machine ▸ process ▸ thread ▸ task group, in the order of the timeline.

import { spanCode } from '../../model/codes.ts';
import { spanTraits } from '../../model/kinds/spanKinds.ts';
import type { Lane } from '../../model/trace/trace.ts';
import { spanKinds } from '../../model/vocabulary.ts';
import type { KnownProcess, KnownThread } from '../processes/processes.ts';
import type { UntracedProcess } from '../processes/untracedProcesses.ts';
import type { LaneList } from './laneList.ts';
import type { TraceTexts } from './traceTexts.ts';

/** What keeps its indexes from one snapshot of a trace to the next. */
export interface SharedLists {
  readonly texts: TraceTexts;
  readonly laneList: LaneList;
}

export interface AssembledLanes {
  readonly list: LaneList;
  readonly order: readonly number[];
  /** By thread: its lane. */
  readonly threadLane: readonly number[];
  readonly machineLane: number;
}

/** Where a run is in a merged trace. */
export interface RunPlace {
  readonly run: number;
  readonly machine: number;
  readonly machineName: string;
  /** Set if an earlier run of the same machine has added it. */
  readonly machineLane: number | undefined;
  readonly firstThread: number;
}

/** Beyond this number of lanes, activities with new names share one. */
const maxLanes = 50_000;

/** O(lanes + spans). */
export function assembleLanes(
  place: RunPlace,
  processes: readonly KnownProcess[],
  untraced: readonly UntracedProcess[],
  { texts, laneList: list }: SharedLists,
): AssembledLanes {
  const threadLane: number[] = [];
  const nothing = { pid: 0, threadId: 0, thread: -1, source: 0 };
  // Names can't be keys, because they change when a second process or thread with the same name starts.
  const add = (lane: Lane, startNs = 0): number =>
    list.set(`${place.run} ${lane.kind} ${lane.pid} ${lane.threadId} ${startNs}`, {
      ...lane,
      name: texts.strings[texts.intern(lane.name)],
    });
  const machine = place.machineLane ?? add({ ...nothing, kind: 'machine', parent: -1, name: place.machineName });
  const processNames = distinctNames(processes.map(({ threads, pid }) => ({ name: processName(threads), mark: `(pid ${pid})` })));
  processes.forEach((process, index) => {
    const { pid } = process;
    const parent = add({ ...nothing, kind: 'process', parent: machine, name: processNames[index], pid });
    const names = distinctNames(
      process.threads.map(({ header }) => ({ name: threadName(header.threadId, header.name), mark: `#${header.threadId}` })),
    );
    process.threads.forEach((known, position) => {
      const thread = place.firstThread + threadLane.length;
      const { threadId, startNs } = known.header;
      const lane = add({ kind: 'thread', parent, name: names[position], pid, threadId, thread, source: 0 }, startNs);
      threadLane.push(lane);
      addActivityLanes(known, lane, { texts, laneList: list });
      addGroupLanes(known, lane, { texts, laneList: list });
    });
    const collected = process.threads.some(({ replay }) => replay.spans.some((span) => span.kind === spanCode.gc));
    if (collected) add({ ...nothing, kind: 'system', parent, name: 'garbage collection', pid });
  });
  for (const { pid, name, isProven } of untraced)
    add({ ...nothing, kind: 'process', parent: machine, name: `${name} (${isProven ? 'not traced' : 'no records'})`, pid });
  return { list, order: list.takeOrder(), threadLane, machineLane: machine };
}

/** The versions of a function that a dev server has reloaded share one lane, which has the location of the newest. */
function addGroupLanes({ replay }: KnownThread, parent: number, { texts, laneList }: SharedLists): void {
  for (const versions of Map.groupBy(replay.state.groups.own, (group) => texts.firstVersionOf[group.site] || group).values()) {
    const { name, site } = versions.at(-1)!;
    const lane = laneList.setAt(versions[0].lane, {
      ...laneList.lanes[parent],
      kind: 'taskGroup',
      parent,
      name: texts.strings[name],
      source: site,
    });
    for (const group of versions) group.lane = lane;
  }
}

/** Adds a lane for each kind of activity, and below it a lane for each name. */
function addActivityLanes({ replay }: KnownThread, threadLane: number, { texts, laneList }: SharedLists): void {
  const keyOf = (parent: number, name: string): string => `activity ${parent} ${name}`;
  const add = (parent: number, name: string): number =>
    laneList.set(keyOf(parent, name), { ...laneList.lanes[threadLane], kind: 'activity', parent, name });
  const groups = Map.groupBy(replay.activities.list, ({ kind, activity }) => activity.group ?? spanTraits[spanKinds[kind]].group!);
  for (const [heading, ofKind] of groups) {
    const group = add(threadLane, heading);
    const byName = new Map<string, number>();
    for (const span of ofKind) {
      const own = texts.strings[span.name];
      const name = laneList.lanes.length < maxLanes || laneList.has(keyOf(group, own)) ? own : '…';
      span.activity.lane = byName.get(name) ?? add(group, name);
      byName.set(name, span.activity.lane);
    }
  }
}

function processName(threads: readonly KnownThread[]): string {
  return threads[0].header.name || 'node';
}

function threadName(threadId: number, name: string): string {
  return threadId === 0 ? 'main thread' : name || 'worker';
}

/** Appends the `mark` to names that are not unique. */
function distinctNames(named: readonly { readonly name: string; readonly mark: string }[]): readonly string[] {
  const counts = new Map<string, number>();
  for (const { name } of named) counts.set(name, (counts.get(name) ?? 0) + 1);
  return named.map(({ name, mark }) => (counts.get(name)! > 1 ? `${name} ${mark}` : name));
}
