// Collapses, expands, pins and hides lanes, and fetches the resulting rows.

import type { Row } from '../../src/layout/geometry.ts';
import { isItemKey, rowKey } from '../../src/layout/rows/rowKey.ts';
import { maxPinnedRows, type RowOptions, type RowSubject, type ViewHeight } from '../../src/layout/rows/rowLayout.ts';
import type { TimelineSource } from '../../src/protocol/timelineSource.ts';
import { type Store, selectedRowOf, type ViewState } from './viewState.ts';

/** Loads what new rows show, so that they don't flicker. Resolves to a function that activates it. */
export type PrepareRows = (list: Pick<ViewState, 'rows' | 'generation'>) => Promise<() => void>;

export interface RowControl {
  toggleCollapsed(key: number): Promise<void>;
  /** If too many rows are pinned, unpins the oldest. */
  togglePinned(key: number): Promise<void>;
  /** Changes from a chart to tracks, from tracks to one row per task, and from there to the default. */
  expandCalls(row: Row, prepare?: PrepareRows): Promise<void>;
  toggleIdle(): Promise<void>;
  setViewHeight(height: ViewHeight): Promise<void>;
  setFilter(change: Partial<Pick<RowOptions, 'filter' | 'hideUnmatched'>>, prepare?: PrepareRows): Promise<void>;
  /** Shows the own lanes of an item, from their top. Null shows all rows again, as far down as they were. */
  setSubject(subject: RowSubject | null): Promise<void>;
  /** Also leaves the own lanes of an item. */
  setSwimLanes(change: Partial<Pick<RowOptions, 'swimLanes' | 'swimLaneArea' | 'showsClocks'>>): Promise<void>;
  setAxis(change: Partial<Pick<RowOptions, 'axis' | 'showsRepetitions'>>): Promise<void>;
  /** Undefined when the debug session has ended. */
  setDebugged(history: RowOptions['debugged']): Promise<void>;
  /** Expands collapsed lanes, given from the outermost to the innermost. */
  expand(lanes: readonly number[], prepare?: PrepareRows): Promise<void>;
  /** True while new rows are being fetched, when the row indexes of the source and the view may differ. */
  readonly pending: boolean;
}

export function createRowControl(store: Store<ViewState>, source: TimelineSource): RowControl {
  let pending = 0;
  /** Of the list of all rows, while the own lanes of an item replace it. */
  let earlierScrollTop = 0;
  const apply = async (rowOptions: RowOptions, prepare?: PrepareRows): Promise<void> => {
    const { subject } = store.get().rowOptions;
    if (subject === undefined && rowOptions.subject !== undefined) earlierScrollTop = store.get().scrollTop;
    const selectedKey = store.get().rows[selectedRowOf(store.get())]?.key;
    pending++;
    store.update({ rowOptions });
    try {
      const list = await source.rows(rowOptions);
      const activate = await prepare?.(list);
      // The rows of a later change replace these.
      if (store.get().rowOptions !== rowOptions) return;
      activate?.();
      store.update({ ...list, ...(rowOptions.subject !== subject && { scrollTop: rowOptions.subject ? 0 : earlierScrollTop }) });
    } finally {
      pending--;
    }
    // The selection may now be on another row.
    const { selection } = store.get();
    if (selection === null) return;
    const position = await source.locate(selection);
    // The lane of a thread has several rows.
    const row = selection.kind === 'lane' ? store.get().rows.findIndex(({ key }) => key === selectedKey) : -1;
    if (store.get().selection === selection) store.update({ position: row < 0 ? position : { ...position, row } });
  };
  const options = (): RowOptions => store.get().rowOptions;

  return {
    toggleCollapsed: (key) => apply({ ...options(), toggled: toggled(options().toggled, key) }),
    togglePinned: (key) => apply({ ...options(), pinned: toggled(options().pinned, key).slice(-maxPinnedRows) }),
    expandCalls: async (row, prepare) => (row.item === undefined ? apply(expandCalls(options(), row), prepare) : undefined),
    toggleIdle: () => apply({ ...options(), hideIdle: !options().hideIdle }),
    setViewHeight: (viewHeight) => apply({ ...options(), viewHeight }),
    setFilter: (change, prepare) => apply({ ...options(), ...change }, prepare),
    setSubject: (subject) => apply(withSubject(options(), subject)),
    setSwimLanes: (change) => apply({ ...withSubject(options(), null), ...change }),
    setAxis: (change) => apply({ ...options(), ...change }),
    setDebugged: (debugged) => apply({ ...options(), debugged }),
    expand: (lanes, prepare) => apply({ ...options(), toggled: lanes.reduce(toggled, options().toggled) }, prepare),
    get pending() {
      return pending > 0;
    },
  };
}

function withSubject({ subject: _, ...options }: RowOptions, subject: RowSubject | null): RowOptions {
  return { ...options, pinned: options.pinned.filter((key) => !isItemKey(key)), ...(subject && { subject }) };
}

function toggled(list: readonly number[], key: number): readonly number[] {
  return list.includes(key) ? list.filter((each) => each !== key) : [...list, key];
}

function expandCalls(options: RowOptions, { kind, lane, crowded }: Row): RowOptions {
  return {
    ...options,
    toggled: crowded === undefined ? options.toggled : toggled(options.toggled, rowKey('tracks', lane)),
    oneTaskPerRow: kind === 'tasks' && crowded !== 'chart' ? toggled(options.oneTaskPerRow, lane) : options.oneTaskPerRow,
  };
}
