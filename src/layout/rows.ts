// Builds the row list, depending on the lanes that are collapsed or hidden, and finds the rows of tasks and threads.

import type { Lane } from '../model/trace.ts';
import { formatCount } from '../text/format.ts';
import { t, translateCount } from '../text/translate.ts';
import { collapsedByDefault } from './collapsedByDefault.ts';
import { formatCounter } from './counterTracks.ts';
import type { Row } from './geometry.ts';
import { type Grouping, type GroupRows, maxGroupRows } from './taskGroup.ts';
import type { TimelineIndex } from './timelineIndex.ts';

/** The user's changes to the row list. */
export interface RowOptions {
  /** Lanes that are collapsed although they are expanded by default, or the other way around. */
  readonly toggled: readonly number[];
  /** Task groups with one row per task. */
  readonly oneTaskPerRow: readonly number[];
  /** Whether to hide lanes in which nothing ran. */
  readonly hideIdle: boolean;
}

/** The content of a row. `threads`: all threads of a collapsed machine or process; `group`: one of the rows of a task group. */
export type RowContent =
  | { readonly kind: 'nothing' }
  | { readonly kind: 'thread'; readonly thread: number }
  | { readonly kind: 'threads'; readonly threads: readonly number[] }
  | { readonly kind: 'counter'; readonly lane: number }
  | { readonly kind: 'group'; readonly group: GroupRows; readonly grouping: Grouping; readonly rowInGroup: number };

export interface RowLayout {
  readonly rows: readonly Row[];
  readonly contents: readonly RowContent[];
  /** By lane: the row with its label; for a hidden lane, the row of the nearest visible ancestor; −1 if there is none. */
  readonly rowOfLane: Int32Array;
  /** How the tasks of each lane are grouped. Only for visible lanes with tasks. */
  readonly groupings: ReadonlyMap<number, Grouping>;
  readonly collapsed: ReadonlySet<number>;
}

/** O(lanes + rows), plus packing the visible groups. */
export function layoutRows(index: TimelineIndex, options: RowOptions): RowLayout {
  return new RowBuilder(index, options).build();
}

/** The row of a task; if it is hidden, the row of the nearest visible ancestor lane. */
export function rowOfTask(index: TimelineIndex, layout: RowLayout, task: number): number {
  const lane = index.tasks.laneOf(task);
  const row = layout.rowOfLane[lane];
  const grouping = layout.groupings.get(lane);
  return grouping === undefined ? row : row + (index.groups.get(lane) as GroupRows).rowInGroup(task, grouping);
}

/** The row of a thread, which also shows its marks and spans. */
export function rowOfThread(index: TimelineIndex, layout: RowLayout, thread: number): number {
  return layout.rowOfLane[index.metadata.threads[thread].lane];
}

class RowBuilder {
  readonly #index: TimelineIndex;
  readonly #options: RowOptions;
  readonly #collapsed: ReadonlySet<number>;
  readonly #oneTaskPerRow: ReadonlySet<number>;
  readonly #rows: Row[] = [];
  readonly #contents: RowContent[] = [];
  readonly #rowOfLane: Int32Array;
  readonly #groupings = new Map<number, Grouping>();

  constructor(index: TimelineIndex, options: RowOptions) {
    this.#index = index;
    this.#options = options;
    this.#rowOfLane = new Int32Array(index.metadata.lanes.length).fill(-1);
    const collapsed = new Set(collapsedByDefault(index));
    for (const lane of options.toggled) if (!collapsed.delete(lane)) collapsed.add(lane);
    this.#collapsed = collapsed;
    this.#oneTaskPerRow = new Set(options.oneTaskPerRow);
  }

  build(): RowLayout {
    const { lanes } = this.#index.metadata;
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
      groupings: this.#groupings,
      collapsed: this.#collapsed,
    };
  }

  #add(at: number, level: number): void {
    if (this.#options.hideIdle && !this.#hasRun(at)) return;
    this.#rowOfLane[at] = this.#rows.length;
    const lane = this.#index.metadata.lanes[at];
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
    for (const child of below) {
      if (isCollapsed) this.#hide(child, this.#rowOfLane[at]);
      else this.#add(child, level + 1);
    }
  }

  #addGroup(at: number, lane: Lane, level: number, group: GroupRows): void {
    const grouping = this.#groupingOf(at);
    this.#groupings.set(at, grouping);
    const rowCount = group.rowCount(grouping);
    const row = this.#rowOf(at, level);
    const collapsible = group.tasks > 1;
    for (let rowInGroup = 0; rowInGroup < rowCount; rowInGroup++) {
      const isMerged = rowInGroup === rowCount - 1 && group.tasks > rowCount;
      const task = grouping === 'oneTaskPerRow' && !isMerged ? group.taskAt(rowInGroup) : -1;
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
        { kind: 'group', group, grouping, rowInGroup },
      );
    }
  }

  #groupingOf(lane: number): Grouping {
    if (this.#oneTaskPerRow.has(lane)) return 'oneTaskPerRow';
    return this.#collapsed.has(lane) ? 'collapsed' : 'packed';
  }

  #addRow(row: Row, content: RowContent): void {
    this.#rows.push(row);
    this.#contents.push(content);
  }

  #rowOf(at: number, level: number): Row {
    const lane = this.#index.metadata.lanes[at];
    const kind = lane.kind === 'taskGroup' ? 'tasks' : lane.kind;
    const hue = this.#index.hueOfLane[at];
    return { kind, lane: at, rowInGroup: 0, level, label: lane.name, facts: '', collapsible: false, collapsed: false, hue, task: -1 };
  }

  #contentOf(at: number, isCollapsed: boolean): RowContent {
    const lane = this.#index.metadata.lanes[at];
    if (lane.kind === 'thread') return { kind: 'thread', thread: lane.thread };
    if (this.#index.counters.has(at)) return { kind: 'counter', lane: at };
    return isCollapsed && (lane.kind === 'process' || lane.kind === 'machine')
      ? { kind: 'threads', threads: this.#threadsBelow(at) }
      : { kind: 'nothing' };
  }

  #factsOf(at: number, lane: Lane): Pick<Row, 'facts' | 'top'> {
    const track = this.#index.counters.of(at);
    return track === undefined ? { facts: factsOf(lane) } : { facts: track.facts, top: formatCounter(track.unit, track.top) };
  }

  /** User functions first, then tasks of the runtime, then machine metrics. */
  #childrenOf(at: number): readonly number[] {
    const { lanes } = this.#index.metadata;
    const rank = (lane: number): number =>
      lanes[lane].kind === 'taskGroup' && lanes[lane].source === 0 ? 1 : lanes[lane].kind === 'system' ? 2 : 0;
    return this.#index.children[at].toSorted((a, b) => rank(a) - rank(b));
  }

  #threadsBelow(at: number): number[] {
    const lane = this.#index.metadata.lanes[at];
    return lane.kind === 'thread' ? [lane.thread] : this.#index.children[at].flatMap((child) => this.#threadsBelow(child));
  }

  #hasRun(at: number): boolean {
    const lane = this.#index.metadata.lanes[at];
    if (lane.kind === 'thread') return this.#index.threads[lane.thread].items.length > 0;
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

function groupFacts(group: GroupRows, grouping: Grouping, rowInGroup: number, rowCount: number): string {
  if (rowInGroup === 0 && rowCount === 1) return `×${formatCount(group.tasks)}`;
  if (rowInGroup === 0)
    return grouping === 'packed' && group.maxConcurrent > maxGroupRows
      ? t('×{0}, {1} at once', formatCount(group.tasks), formatCount(group.maxConcurrent))
      : `×${formatCount(group.tasks)}`;
  if (rowInGroup < rowCount - 1) return '';
  if (grouping === 'packed')
    return group.maxConcurrent > rowCount ? t('{0} merged', translateCount(group.maxConcurrent - rowCount + 1, 'row', 'rows')) : '';
  return group.tasks > rowCount ? t('{0} merged', translateCount(group.tasks - rowCount + 1, 'task', 'tasks')) : '';
}
