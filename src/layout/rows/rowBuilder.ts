// Collects rows from top to bottom, and drops those below a collapsed row.

import { displayName } from '../../text/displayName.ts';
import type { Row } from '../geometry.ts';
import type { TraceIndex } from '../traceIndex.ts';
import { CallTrees } from './callTree.ts';
import { LaneMap } from './laneMap.ts';
import type { RowChoices, RowContent, RowLayout, RowOptions } from './rowLayout.ts';

export type RowSize = Pick<Row, 'height' | 'barTop' | 'barHeight'>;

/** `collapsed` is the default, which the user can toggle. The label and the key default to those of the lane. */
export type NewRow = Pick<Row, 'kind' | 'lane'> & Partial<Omit<Row, 'y'>>;

export const normalSize: RowSize = { height: 26, barTop: 3, barHeight: 19 };
export const compactSize: RowSize = { height: 20, barTop: 2, barHeight: 15 };
const headingSizes = { normal: { ...normalSize, height: 24 }, low: { height: 16, barTop: 0, barHeight: 16 } };
const defaults = { ...normalSize, rowInGroup: 0, level: 0, facts: '', collapsible: false, task: -1 };

export class RowBuilder implements RowLayout {
  readonly rows: Row[] = [];
  readonly contents: RowContent[] = [];
  readonly rowOfLane: Int32Array;
  readonly hiddenBy: LaneMap<readonly number[]>;
  readonly trees: CallTrees;
  readonly choices: RowChoices;
  readonly earlier: RowChoices | undefined;
  readonly options: RowOptions;
  readonly #index: TraceIndex;
  readonly #toggled: ReadonlySet<number>;
  /** The collapsed ancestors of the next row, outermost first. `keys`: those of the ancestors up to this one. */
  readonly #collapsed: { readonly keys: readonly number[]; readonly level: number; readonly row: number }[] = [];
  #heading: NewRow | null = null;

  constructor(index: TraceIndex, options: RowOptions, earlier?: RowChoices) {
    this.options = options;
    this.earlier = earlier;
    this.hiddenBy = new LaneMap(index.trace.lanes.length);
    this.trees = new CallTrees(index, earlier?.callers);
    this.choices = { callers: this.trees.callers, chosen: new Set(), defaults: new Map(earlier?.defaults) };
    this.#index = index;
    this.#toggled = new Set(options.toggled);
    this.rowOfLane = new Int32Array(index.trace.lanes.length).fill(-1);
  }

  /** The heading appears only if rows follow. */
  startSection(label: string, more: Partial<Pick<Row, 'facts' | 'legend'>> = {}): void {
    this.#heading = {
      kind: 'heading',
      lane: -1,
      label,
      ...headingSizes[this.options.viewHeight === 'low' ? 'low' : 'normal'],
      startsBlock: true,
      ...more,
    };
  }

  isCollapsed(key: number, byDefault: boolean): boolean {
    const wasCollapsed = this.choices.defaults.get(key) ?? byDefault;
    if (this.#toggled.has(key)) this.choices.defaults.set(key, wasCollapsed);
    return this.#toggled.has(key) !== wasCollapsed;
  }

  /** Whether a row that is added next at this level is below a collapsed one, and not pinned. */
  isHidden(level: number, key: number = -1): boolean {
    return this.#collapsed.length > 0 && this.#collapsed[0].level < level && !this.options.pinned.includes(key);
  }

  /** A row is below the last one with a lower level. If it is hidden, the collapsed row stands for its lane. */
  add(row: NewRow, content: RowContent): void {
    const { lane, key = lane, level = 0 } = row;
    if (this.#heading !== null) this.#push(this.#heading, 'nothing');
    this.#heading = null;
    this.endCollapsed(level);
    const isHidden = this.isHidden(level, key);
    const isOwnRow = key === lane || row.kind === 'tasks';
    const at = isHidden ? this.#collapsed[0].row : this.rows.length;
    const collapsed = row.collapsible === true && this.isCollapsed(key, row.collapsed === true);
    const ancestors = this.#collapsed.at(-1)?.keys ?? [];
    if (isOwnRow) this.rowOfLane[lane] = at;
    if (!isHidden) this.#push({ ...row, collapsed }, content);
    else if (isOwnRow) this.hiddenBy.set(lane, ancestors);
    if (collapsed) this.#collapsed.push({ keys: [...ancestors, key], level, row: at });
  }

  /** The collapsed row at this level hides no further rows. */
  endCollapsed(level: number): void {
    while ((this.#collapsed.at(-1)?.level ?? -1) >= level) this.#collapsed.pop();
  }

  /** Adds a track to the last row, which must be visible. */
  addTrack(track: RowSize & Partial<Pick<Row, 'task' | 'label' | 'facts'>>, content: RowContent): void {
    const { kind, lane, key, level, hue, rowInGroup } = this.rows.at(-1)!;
    this.#push({ kind, lane, key, level, hue, rowInGroup: rowInGroup + 1, label: '', ...track }, content);
  }

  #push(row: NewRow, content: RowContent): void {
    const last = this.rows.at(-1);
    const ofLane = {
      key: row.lane,
      label: displayName(this.#index.trace.lanes[row.lane]?.name ?? ''),
      hue: this.#index.hueOfLane[row.lane] ?? 0,
    };
    this.rows.push({ ...defaults, ...ofLane, collapsed: false, ...row, y: last === undefined ? 0 : last.y + last.height });
    this.contents.push(content);
  }
}
