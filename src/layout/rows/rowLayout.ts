// The row list as the layout sees it, and the options from which it is built.

import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { LaneIndex, MessageIndex, SpanIndex, TaskIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../../model/units.ts';
import type { Grouping } from '../calls/taskGroup.ts';
import type { Fold } from '../folds.ts';
import type { Row, RowItem } from '../geometry.ts';
import type { StepPicture } from '../steps/stepPicture.ts';
import type { Callers } from './callTree.ts';
import type { LaneMap } from './laneMap.ts';

export const maxPinnedRows = 4;

export type ViewHeight = 'low' | 'normal' | 'tall';

/** The user's changes to the row list. */
export interface StoredRowOptions {
  /** Keys of the rows that are collapsed although they are expanded by default, or the other way around. */
  readonly toggled: readonly number[];
  /** Task groups with one row per task. */
  readonly oneTaskPerRow: readonly number[];
  /** Keys of the rows that stay visible while the others scroll or are collapsed. */
  readonly pinned: readonly number[];
  /** Whether to hide lanes in which nothing ran. */
  readonly hideIdle: boolean;
  /** The query whose matches stand out; empty for none. */
  readonly filter: string;
  /** Whether to hide the rows without matches. */
  readonly hideUnmatched: boolean;
  /** In a low view, all rows have their smallest height. In a tall one, threads, tracks and charts are higher. */
  readonly viewHeight?: ViewHeight;
  /** Replaces all rows by the own lanes of an item: the waterfall of an activity, or the calls around a task in which a debugger has stopped. */
  readonly subject?: RowItem | undefined;
  /**
   * When lanes replace the overview: those of the requests or tests, or else the swim-lanes of calls. With `ifSmall`, `firstViewOf` decides.
   * A subject and a filter come first.
   */
  readonly swimLanes?: 'ifSmall' | 'always' | undefined;
  /** Limits them to the calls in a time, on the rows of the overview with these keys. */
  readonly swimLaneArea?: (TimeRange & { readonly rows: readonly number[] | null }) | undefined;
  /** Whether their arrows have vector clocks. */
  readonly showsClocks?: boolean | undefined;
  /** Their time. With `auto`, it is logical where the order matters, or could not be seen in real time. The default is `real`. */
  readonly axis?: 'auto' | 'logical' | 'real' | undefined;
  /** Whether logical time also has the steps that only repeat others. */
  readonly showsRepetitions?: boolean | undefined;
}

/** The lanes of a race belong to an answer, and the stops to a debug session. Neither is stored. */
export interface RowOptions extends StoredRowOptions {
  readonly subject?: RowSubject | undefined;
  /** For one update of a live trace: the user is looking at something, so the lanes that there are must stay. */
  readonly isHeld?: boolean | undefined;
  /** Set from the first stop of a debug session until its end. */
  readonly debugged?: DebugHistory | undefined;
}

/** What keeps its lane in a debug session, since the user last cleared the lanes. Times are by the clock of the program. */
export interface DebugHistory {
  /** In order of time. */
  readonly stops: readonly PastStop[];
  /** The calls of findings. `afterNs`: the latest stop when the finding arrived. */
  readonly findingCalls: readonly { readonly task: number; readonly afterNs: number }[];
}

/** A stop that the user has seen. The trace also has those that the debugger makes for itself, and knows no line of either. */
export interface PastStop {
  readonly timeNs: number;
  /** Whether a step has led to it, also if that step ended at a breakpoint. */
  readonly followsStep: boolean;
  readonly location: SourceLocation | null;
  /** The source text at `location`; empty if unknown. */
  readonly statement: string;
}

export const defaultRowOptions: RowOptions = {
  toggled: [],
  oneTaskPerRow: [],
  pinned: [],
  hideIdle: false,
  filter: '',
  hideUnmatched: false,
};

/** With `calls`, the own lanes are the swim-lanes of the calls whose order matters, as in a race or a deadlock. */
export type RowSubject = RowItem & {
  /** A name replaces that of the request for which the tasks work, unless it is empty. */
  readonly calls?: readonly { readonly name: string; readonly tasks: readonly number[] }[] | undefined;
  /** What has decided, in words. The steps at these times are marked. */
  readonly notes?:
    | readonly { readonly task: number; readonly atNs: number; readonly text: string; readonly location: SourceLocation | null }[]
    | undefined;
  /** Set if the calls are those of a finding. Only the steps that matter to it are shown. */
  readonly finding?: FindingMarks | undefined;
};

/** Whether it is a call in which a debugger has stopped. */
export function isStopSubject(subject: RowSubject | undefined): boolean {
  return subject?.kind === 'task' && subject.calls === undefined;
}

export interface FindingMarks {
  /** The calls whose last step has failed, or has begun a wait that never ends. */
  readonly failed: readonly number[];
  /** Empty unless it is a deadlock. `name`: what the text of the finding calls the party, unless that is its thread. */
  readonly cycle: readonly { readonly task: number; readonly waitsFor: number; readonly name?: string | undefined }[];
  readonly isError: boolean;
}

/** What a row shows of its lane. A grouping: one of the rows of a task group. */
export type RowContent = 'nothing' | 'counter' | 'userCode' | 'runtime' | 'oneTask' | Grouping;

/** Stays valid while the trace grows. Newer lanes then have no rows, and the last row of a group also shows its newer rows. */
export interface RowLayout {
  readonly rows: readonly Row[];
  readonly contents: readonly RowContent[];
  /** By lane: the row with its label; for a hidden lane, the row of the nearest visible ancestor; −1 if there is none. */
  readonly rowOfLane: Int32Array;
  /** By hidden lane: the keys of the collapsed rows above it, outermost first. */
  readonly hiddenBy: Omit<LaneMap<readonly number[]>, 'set'>;
  readonly options: RowOptions;
  readonly choices: RowChoices;
  /** Set for the own lanes of an item. Of the lanes of the trace, only threads then have rows. */
  readonly own?: OwnRows;
}

export interface OwnRows {
  readonly rowOfTask: ReadonlyMap<TaskIndex, number>;
  readonly rowOfSpan: ReadonlyMap<SpanIndex, number>;
  /** A row is −1 if that end is unknown. */
  readonly messages: readonly {
    readonly message: MessageIndex;
    readonly fromRow: number;
    readonly toRow: number;
    readonly name?: string;
  }[];
  /** By row of the swim-lanes. */
  readonly calls: ReadonlyMap<number, LaneCalls>;
  readonly swimLanes: SwimLanes | undefined;
}

/** The calls that share a lane, in order of time. Top-level code is drawn from `fromNs` on, without the start of its thread. */
export interface LaneCalls {
  readonly tasks: readonly TaskIndex[];
  readonly fromNs: Nanoseconds;
  /** The lane also shows the code of packages that ran for this activity. */
  readonly activity?: SpanIndex;
}

export interface SwimLanes {
  readonly durationNs: number;
  readonly folds: readonly Fold[];
  /** Set if they are shown in logical time. */
  readonly picture?: StepPicture;
  /** Set if they are the lanes of requests or tests, instead of those of calls. */
  readonly activities?: ActivityList;
}

export interface ActivityList {
  /** `served`: requests, and the jobs and handlers that start a flow. */
  readonly kind: 'served' | 'test';
  /** From top to bottom. */
  readonly spans: readonly SpanIndex[];
  /** Whether later requests have no lane: the list is held and full, or they were only counted. */
  readonly lacksLatest: boolean;
  /** The width of each fold. */
  readonly foldNs: Nanoseconds;
  /** Changes when a live trace has grown. */
  readonly version: string;
}

/** What the next row list of a growing trace needs to keep its rows in place. */
export interface RowChoices {
  readonly callers: Callers;
  /** The lanes of the functions, activities and threads that are not folded. */
  readonly chosen: Set<LaneIndex>;
  /** By the key of a row that the user has toggled: whether it was collapsed before. A new default must not undo the user's choice. */
  readonly defaults: Map<number, boolean>;
}
