// Builds the row list, depending on the lanes that are collapsed or hidden, and finds the rows of tasks and threads.

import type { LaneIndex, SpanIndex, TaskIndex, ThreadIndex } from '../model/indexes.ts';
import type { Lane } from '../model/trace.ts';
import { formatCount } from '../text/format.ts';
import { t, translateCount } from '../text/translate.ts';
import { activityFacts } from './activityRows.ts';
import { collapsedByDefault } from './collapsedByDefault.ts';
import { formatCounter } from './counterTracks.ts';
import type { Row } from './geometry.ts';
import type { Grouping, TaskGroup } from './taskGroup.ts';
import { maxGroupRows } from './taskPacking.ts';
import type { TraceIndex } from './traceIndex.ts';

/** The user's changes to the row list. */
export interface RowOptions {
  /** Lanes that are collapsed although they are expanded by default, or the other way around. */
  readonly toggled: readonly number[];
  /** Task groups with one row per task. */
  readonly oneTaskPerRow: readonly number[];
  /** Whether to hide lanes in which nothing ran. */
  readonly hideIdle: boolean;
}

export const defaultRowOptions: RowOptions = { toggled: [], oneTaskPerRow: [], hideIdle: false };

/** What a row shows of its lane. `threads`: all threads of a collapsed machine or process; a grouping: one of the rows of a task group. */
export type RowContent = 'nothing' | 'thread' | 'threads' | 'counter' | Grouping;

/** Stays valid while the trace grows. Newer lanes then have no rows, and the last row of a group also shows its newer rows. */
export interface RowLayout {
  readonly rows: readonly Row[];
  readonly contents: readonly RowContent[];
  /** By lane: the row with its label; for a hidden lane, the row of the nearest visible ancestor; −1 if there is none. */
  readonly rowOfLane: Int32Array;
  readonly collapsed: ReadonlySet<number>;
}

/** O(lanes + rows), plus packing the visible groups. */
export function layoutRows(index: TraceIndex, options: RowOptions): RowLayout {
  return new RowBuilder(index, options).build();
}

/** The row of a task; if it is hidden, the row of the nearest visible ancestor lane. */
export function rowOfTask(index: TraceIndex, layout: RowLayout, task: TaskIndex): number {
  const lane = index.trace.tasks.lane[task];
  const first = rowOfLane(layout, lane);
  if (layout.rows[first]?.lane !== lane) return first;
  let row = first + index.groups.get(lane)!.rowInGroup(task, layout.contents[first] as Grouping);
  while (layout.rows[row]?.lane !== lane) row--;
  return row;
}

/** See {@link RowLayout.rowOfLane}. */
export function rowOfLane(layout: RowLayout, lane: LaneIndex): number {
  return layout.rowOfLane[lane] ?? -1;
}

/** The row of a thread, which also shows its marks and spans. */
export function rowOfThread(index: TraceIndex, layout: RowLayout, thread: ThreadIndex): number {
  return rowOfLane(layout, index.trace.threads[thread].lane);
}

/** The row of an activity is in its own lane, that of any other span is the row of its thread. */
export function rowOfSpan(index: TraceIndex, layout: RowLayout, span: SpanIndex): number {
  const { lane, thread } = index.trace.spans;
  if (lane[span] < 0) return rowOfThread(index, layout, thread[span]);
  const first = rowOfLane(layout, lane[span]);
  const row = first + index.activities.rowInLane[span];
  return layout.rows[row]?.lane === lane[span] ? row : first;
}

class RowBuilder {
  readonly #index: TraceIndex;
  readonly #options: RowOptions;
  readonly #collapsed: ReadonlySet<number>;
  readonly #oneTaskPerRow: ReadonlySet<number>;
  readonly #rows: Row[] = [];
  readonly #contents: RowContent[] = [];
  readonly #rowOfLane: Int32Array;

  constructor(index: TraceIndex, options: RowOptions) {
    this.#index = index;
    this.#options = options;
    this.#rowOfLane = new Int32Array(index.trace.lanes.length).fill(-1);
    const collapsed = new Set(collapsedByDefault(index));
    for (const lane of options.toggled) if (!collapsed.delete(lane)) collapsed.add(lane);
    this.#collapsed = collapsed;
    this.#oneTaskPerRow = new Set(options.oneTaskPerRow);
  }

  build(): RowLayout {
    const { lanes } = this.#index.trace;
    const roots = lanes.flatMap((lane, at) => (lane.parent < 0 ? [at] : []));
    const machines = lanes.filter((lane) => lane.kind === 'machine').length;
    for (const root of roots) {
      if (lanes[root].kind === 'machine' && machines < 2) for (const child of this.#childrenOf(root)) this.#add(child, 0);
      else this.#add(root, 0);
    }
    return {
      rows: this.#rows,
      contents: this.#contents,
      rowOfLane: this.#rowOfLane,
      collapsed: this.#collapsed,
    };
  }

  #add(at: number, level: number): void {
    if (this.#options.hideIdle && !this.#hasRun(at)) return;
    this.#rowOfLane[at] = this.#rows.length;
    const lane = this.#index.trace.lanes[at];
    const group = this.#index.groups.get(at);
    if (group !== undefined) {
      this.#addGroup(at, lane, level, group);
      return;
    }
    const isCollapsed = this.#collapsed.has(at);
    const below = this.#childrenOf(at);
    this.#addRow(
      { ...this.#rowOf(at, level), ...this.#factsOf(at, lane), collapsible: below.length > 0, collapsed: isCollapsed && below.length > 0 },
      this.#contentOf(at, isCollapsed),
    );
    const rowCount = this.#index.activities.lanes.get(at)?.rowEnds.length ?? 1;
    for (let rowInGroup = 1; rowInGroup < rowCount; rowInGroup++)
      this.#addRow({ ...this.#rowOf(at, level), rowInGroup, label: '' }, 'nothing');
    for (const child of below) {
      if (isCollapsed) this.#hide(child, this.#rowOfLane[at]);
      else this.#add(child, level + 1);
    }
  }

  #addGroup(at: number, lane: Lane, level: number, group: TaskGroup): void {
    const grouping = this.#groupingOf(at);
    const rowCount = group.rowCount(grouping);
    const row = this.#rowOf(at, level);
    const collapsible = group.tasks.length > 1;
    for (let rowInGroup = 0; rowInGroup < rowCount; rowInGroup++) {
      const isMerged = rowInGroup === rowCount - 1 && group.tasks.length > rowCount;
      const task = grouping === 'oneTaskPerRow' && !isMerged ? group.byCreation[rowInGroup] : -1;
      const label = rowInGroup === 0 ? lane.name : '';
      const facts = groupFacts(group, grouping, rowInGroup, rowCount);
      this.#addRow(
        {
          ...row,
          rowInGroup,
          label,
          facts,
          task,
          collapsible: collapsible && rowInGroup === 0,
          collapsed: collapsible && grouping === 'collapsed',
        },
        grouping,
      );
    }
  }

  #groupingOf(lane: LaneIndex): Grouping {
    if (this.#oneTaskPerRow.has(lane)) return 'oneTaskPerRow';
    return this.#collapsed.has(lane) ? 'collapsed' : 'packed';
  }

  #addRow(row: Row, content: RowContent): void {
    this.#rows.push(row);
    this.#contents.push(content);
  }

  #rowOf(at: number, level: number): Row {
    const lane = this.#index.trace.lanes[at];
    const kind = lane.kind === 'taskGroup' ? 'tasks' : lane.kind;
    const hue = this.#index.hueOfLane[at];
    return { kind, lane: at, rowInGroup: 0, level, label: lane.name, facts: '', collapsible: false, collapsed: false, hue, task: -1 };
  }

  #contentOf(at: number, isCollapsed: boolean): RowContent {
    const lane = this.#index.trace.lanes[at];
    if (lane.kind === 'thread') return 'thread';
    if (this.#index.counters.has(at)) return 'counter';
    return isCollapsed && (lane.kind === 'process' || lane.kind === 'machine') ? 'threads' : 'nothing';
  }

  #factsOf(at: number, lane: Lane): Pick<Row, 'facts' | 'top'> {
    if (lane.kind === 'activity') return { facts: activityFacts(this.#index, at) };
    const track = this.#index.counters.of(at);
    return track === undefined ? { facts: factsOf(lane) } : { facts: track.facts, top: formatCounter(track.unit, track.top) };
  }

  /** Activities and user functions first, then tasks of the runtime, then machine metrics. */
  #childrenOf(at: number): readonly number[] {
    const { lanes } = this.#index.trace;
    const rank = (lane: LaneIndex): number =>
      lanes[lane].kind === 'taskGroup' && lanes[lane].source === 0 ? 1 : lanes[lane].kind === 'system' ? 2 : 0;
    return this.#index.children[at].toSorted((a, b) => rank(a) - rank(b));
  }

  #hasRun(at: number): boolean {
    const lane = this.#index.trace.lanes[at];
    if (lane.kind === 'activity') return true;
    if (lane.kind === 'thread') return this.#index.trackOfThread(lane.thread).items.length > 0;
    if (this.#index.counters.has(at))
      return (this.#index.counters.of(at)?.layers ?? []).some(({ steps }) => steps.value.some((value) => value > 0));
    return this.#index.groups.get(at)?.hasRun ?? this.#index.children[at].some((child) => this.#hasRun(child));
  }

  #hide(at: number, row: number): void {
    this.#rowOfLane[at] = row;
    for (const child of this.#index.children[at]) this.#hide(child, row);
  }
}

function factsOf(lane: Lane): string {
  if (lane.kind === 'process') return `${t('process')} · pid ${lane.pid}`;
  if (lane.kind === 'thread') return lane.threadId === 0 ? t('thread') : `worker · ${t('thread {0}', String(lane.threadId))}`;
  return t(lane.kind);
}

function groupFacts(group: TaskGroup, grouping: Grouping, rowInGroup: number, rowCount: number): string {
  if (rowInGroup === 0 && rowCount === 1) return `×${formatCount(group.tasks.length)}`;
  if (rowInGroup === 0)
    return grouping === 'packed' && rowCount === maxGroupRows && group.maxConcurrent > maxGroupRows
      ? t('×{0}, {1} at once', formatCount(group.tasks.length), formatCount(group.maxConcurrent))
      : `×${formatCount(group.tasks.length)}`;
  if (rowInGroup < rowCount - 1) return '';
  if (grouping === 'packed')
    return rowCount === maxGroupRows && group.maxConcurrent > rowCount
      ? t('{0} merged', translateCount(group.maxConcurrent - rowCount + 1, 'row', 'rows'))
      : '';
  return group.tasks.length > rowCount ? t('{0} merged', translateCount(group.tasks.length - rowCount + 1, 'task', 'tasks')) : '';
}
