// The state of a view, and an observable store for it.

import { type Fold, foldTime, foldWindow, withMargins } from '../../src/layout/folds.ts';
import type { Row } from '../../src/layout/geometry.ts';
import type { SwimLanes } from '../../src/layout/rows/rowLayout.ts';
import type { RowOptions } from '../../src/layout/rows.ts';
import type { StepPicture } from '../../src/layout/steps/stepPicture.ts';
import { fractionAt, type TimeWindow } from '../../src/layout/timeWindow.ts';
import type { SourceLocation } from '../../src/model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../../src/model/units.ts';
import type { Causes, PairOrder } from '../../src/protocol/causes.ts';
import type { LeftList } from '../../src/protocol/leftList.ts';
import type { RunStory, Tally } from '../../src/protocol/runStory.ts';
import type { Area } from '../../src/protocol/statistics.ts';
import type { Detail, Selection, TimelinePosition } from '../../src/protocol/timelineSource.ts';
import type { WhyAnswer, WhyQuestion } from '../../src/protocol/values.ts';
import { noTrail, type Trail } from './causeTrail.ts';

export type ViewName = 'lanes' | 'overview' | 'messages';

export interface ViewState {
  /** What the user has last switched to. Null if only the run or a selection has chosen. */
  readonly chosenView: ViewName | null;
  readonly window: TimeWindow;
  /** Scroll offset of the lanes, in CSS pixels. */
  readonly scrollTop: number;
  readonly rowOptions: RowOptions;
  readonly rows: readonly Row[];
  /** Generation of `rows`. Row indexes are only valid within one generation. */
  readonly generation: number;
  /** Null unless `rows` are swim-lanes. */
  readonly swimLanes: SwimLanes | null;
  /** The starts of the folds that the user has opened. */
  readonly unfolded: readonly Nanoseconds[];
  readonly selection: Selection | null;
  /** Position of the selection; null until it has been fetched. */
  readonly position: TimelinePosition | null;
  readonly detail: Detail | null;
  /** Of the selection. Live updates don't reload them until the program has ended. */
  readonly causes: Causes | null;
  readonly trail: Trail;
  /** What a debugger has selected at its latest stop, and the line of that stop, which the trace does not record. */
  readonly stop: { readonly selection: Selection; readonly location: SourceLocation } | null;
  /** The item A, whose order with each further selection is shown. */
  readonly reference: Selection | null;
  readonly pair: PairOrder | null;
  /** Null until the trace has been analyzed. */
  readonly story: RunStory | null;
  /** Whether the times of the story are yet to come: it has only the findings, or the program has ended since it was loaded. */
  readonly isStoryOutdated: boolean;
  /** That of the lanes. In a live trace, the story can be far behind it. */
  readonly tally: Tally | undefined;
  /** How often another part of a long run has been loaded. Each part numbers its items anew. */
  readonly excerptChanges: number;
  /** The id of the finding that the user went to last. */
  readonly visitedFinding: string | null;
  /** The id of the action that is emphasized on the critical path. */
  readonly highlightedAction: string | null;
  /** The questions about values that lead to the last one. A selection or an area covers them. */
  readonly answers: readonly AskedQuestion[];
  /** By task of the last answer: its row, or −1. */
  readonly answerRows: ReadonlyMap<number, number>;
  /** The selected area. */
  readonly range: Area | null;
  /** Time under the pointer. */
  readonly cursorNs: Nanoseconds | null;
  /** What was there at the last time under the pointer; null unless the user has asked for that. `list`: null until the pointer has moved. */
  readonly pointed: { readonly atNs: Nanoseconds; readonly list: LeftList | null } | null;
}

export interface AskedQuestion {
  readonly question: WhyQuestion;
  readonly answer: WhyAnswer;
  /** The position of the emphasized step. */
  readonly step: number;
  readonly askedFrom: Pick<ViewState, 'selection' | 'window'>;
}

export function shownAnswer({ answers, detail, range }: ViewState): AskedQuestion | null {
  return detail === null && range === null ? (answers.at(-1) ?? null) : null;
}

export function viewOfRows({ swimLanes, rowOptions }: ViewState): ViewName {
  return swimLanes === null && rowOptions.subject === undefined ? 'overview' : 'lanes';
}

/** Undefined unless the lanes are in logical time. */
export function pictureOf({ swimLanes }: Pick<ViewState, 'swimLanes'>): StepPicture | undefined {
  return swimLanes?.picture;
}

/** The folds that are closed. One that fills the whole view hides nothing, and has an ordinary axis. */
export function foldsOf({ swimLanes, unfolded, window }: ViewState): readonly Fold[] | undefined {
  if (swimLanes === null) return undefined;
  if (swimLanes.picture !== undefined) return swimLanes.picture.folds;
  const closed = swimLanes.folds.filter(({ fromNs, toNs }) => !unfolded.includes(fromNs) && (fromNs > window.fromNs || toNs < window.toNs));
  return withMargins(closed, swimLanes.durationNs);
}

/** The position of a time in the lanes: 0 at their left edge, 1 at their right one. */
export function fractionInLanes(state: ViewState, timeNs: Nanoseconds): number {
  const folds = foldsOf(state) ?? [];
  return fractionAt(foldWindow(folds, state.window), foldTime(folds, timeNs));
}

/** Whether a time can have another position in the lanes than before. */
export function hasAxisChanged(now: ViewState, before: ViewState): boolean {
  return now.window !== before.window || now.swimLanes !== before.swimLanes || now.unfolded !== before.unfolded;
}

/** Where the user is, and what is selected. Undo, the saved view of a tab and a shared view all keep this. */
export type ViewSnapshot = Pick<ViewState, 'window' | 'scrollTop' | 'selection' | 'reference' | 'range'>;

export function snapshotOf({ window, scrollTop, selection, reference, range }: ViewSnapshot): ViewSnapshot {
  return { window, scrollTop, selection, reference, range };
}

/** Replaces the parts of a snapshot that contain indexes, which are valid only in one numbering of a trace. */
export const noIndexes: Omit<ViewSnapshot, 'window' | 'scrollTop'> = { selection: null, reference: null, range: null };

/** Null unless the selection is that of the debugger's stop. */
export function selectedStopOf({ stop, selection }: ViewState): SourceLocation | null {
  return stop !== null && stop.selection === selection ? stop.location : null;
}

/** −1 if nothing is selected, or if its row is hidden. */
export function selectedRowOf({ position }: ViewState): number {
  return position?.row ?? -1;
}

export type Selected = Pick<ViewState, 'selection' | 'position' | 'detail' | 'causes' | 'trail' | 'reference' | 'pair'>;

export const nothingSelected: Selected = {
  selection: null,
  position: null,
  detail: null,
  causes: null,
  trail: noTrail,
  reference: null,
  pair: null,
};

export interface Store<State> {
  get(): State;
  update(change: Partial<State>): void;
  subscribe(listener: (now: State, before: State) => void): void;
}

export function createStore<State>(initial: State): Store<State> {
  let state = initial;
  const listeners: ((now: State, before: State) => void)[] = [];
  return {
    get: () => state,
    update(change) {
      const before = state;
      state = { ...state, ...change };
      for (const listener of listeners) listener(state, before);
    },
    subscribe(listener) {
      listeners.push(listener);
    },
  };
}
