// Collects rows from top to bottom, and drops those below a collapsed row.

import type { LaneIndex } from '../../model/indexes.ts';
import type { Row } from '../geometry.ts';
import type { TraceIndex } from '../traceIndex.ts';
import type { RowContent, RowLayout, RowOptions } from './rowLayout.ts';

export type RowSize = Pick<Row, 'height' | 'barTop' | 'barHeight'>;

/** `collapsed` is the default, which the user can toggle. The label and the key default to those of the lane. */
export type NewRow = Pick<Row, 'kind' | 'lane'> & Partial<Omit<Row, 'y'>>;

export const normalSize: RowSize = { height: 28, barTop: 4, barHeight: 19 };
const defaults = { ...normalSize, rowInGroup: 0, level: 0, facts: '', collapsible: false, task: -1 };

export class RowBuilder implements RowLayout {
  readonly rows: Row[] = [];
  readonly contents: RowContent[] = [];
  readonly rowOfLane: Int32Array;
  readonly hiddenBy: Map<LaneIndex, readonly number[]> = new Map();
  readonly #index: TraceIndex;
  readonly #toggled: ReadonlySet<number>;
  /** The collapsed ancestors of the next row, outermost first. */
  readonly #collapsed: { readonly key: number; readonly level: number; readonly row: number }[] = [];
  #heading: string | null = null;

  constructor(index: TraceIndex, options: RowOptions) {
    this.#index = index;
    this.#toggled = new Set(options.toggled);
    this.rowOfLane = new Int32Array(index.trace.lanes.length).fill(-1);
  }

  /** The heading appears only if rows follow. */
  startSection(heading: string): void {
    this.#heading = heading;
  }

  isCollapsed(key: number, byDefault: boolean): boolean {
    return this.#toggled.has(key) !== byDefault;
  }

  /** Whether a row that is added next at this level is below a collapsed one. */
  isHidden(level: number): boolean {
    return this.#collapsed.length > 0 && this.#collapsed[0].level < level;
  }

  /** A row is below the last one with a lower level. If it is hidden, the collapsed row stands for its lane. */
  add(row: NewRow, content: RowContent): void {
    const { lane, key = lane, level = 0 } = row;
    if (this.#heading !== null) this.#push({ kind: 'heading', lane: -1, label: this.#heading }, 'nothing');
    this.#heading = null;
    while ((this.#collapsed.at(-1)?.level ?? -1) >= level) this.#collapsed.pop();
    const at = this.#collapsed[0]?.row ?? this.rows.length;
    const collapsed = row.collapsible === true && this.isCollapsed(key, row.collapsed === true);
    const ancestors = this.#collapsed.map((ancestor) => ancestor.key);
    if (key === lane) this.rowOfLane[lane] = at;
    if (ancestors.length === 0) this.#push({ ...row, collapsed }, content);
    else if (key === lane) this.hiddenBy.set(lane, ancestors);
    if (collapsed) this.#collapsed.push({ key, level, row: at });
  }

  /** Adds a track to the last row, which must be visible. */
  addTrack(track: RowSize & Partial<Pick<Row, 'task' | 'facts'>>, content: RowContent): void {
    const { kind, lane, key, level, hue, rowInGroup } = this.rows.at(-1)!;
    this.#push({ kind, lane, key, level, hue, rowInGroup: rowInGroup + 1, label: '', ...track }, content);
  }

  #push(row: NewRow, content: RowContent): void {
    const last = this.rows.at(-1);
    const ofLane = { key: row.lane, label: this.#index.trace.lanes[row.lane]?.name, hue: this.#index.hueOfLane[row.lane] ?? 0 };
    this.rows.push({ ...defaults, ...ofLane, collapsed: false, ...row, y: last === undefined ? 0 : last.y + last.height });
    this.contents.push(content);
  }
}
