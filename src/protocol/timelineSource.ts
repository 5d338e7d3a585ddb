// The requests that a timeline view can make about an open trace. Long because it declares every request together with its checks.
// In VS Code, a worker thread of the extension answers them; in an HTML file, a web worker.
//
// Every call settles: a promise may reject with an Error that describes the problem, but never hangs.

import type { Finding } from '../analysis/findings/finding.ts';
import type { Histories } from '../analysis/left/history.ts';
import type { UncalledFunctions } from '../analysis/workload/exercisedFunctions.ts';
import type { Diagram, DiagramOptions, DiagramSlice, Extent } from '../layout/diagram/diagram.ts';
import type { Row, RowItem, Tile, TileRequest } from '../layout/geometry.ts';
import { maxPinnedRows, type RowOptions, type RowSubject, type SwimLanes } from '../layout/rows/rowLayout.ts';
import {
  type Check,
  integer,
  isBoolean,
  isIndex,
  isNumber,
  isPositive,
  listOf,
  nullOr,
  oneOf,
  optional,
  type ParameterChecks,
  shape,
  text,
} from '../model/checks.ts';
import type { DebugPosition, TaskAddress } from '../model/contract/debugging.ts';
import type { RunExcerpt } from '../model/contract/launch.ts';
import type { TraceLevel } from '../model/contract/levels.ts';
import type { Trigger } from '../model/contract/triggers.ts';
import type { LaneIndex, MessageIndex } from '../model/trace/indexes.ts';
import type { TraceFields } from '../model/trace/nodes.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Standstill } from '../model/trace/standstills.ts';
import type { Nanoseconds } from '../model/units.ts';
import { type ActivityLink, type ActivityPage, type ActivityQuery, isActivityQuery, maxPageRows, type TableKind } from './activityTable.ts';
import { type Bookmark, isBookmark, isRowBookmark, maxUnfolded, type RowsBookmark } from './bookmark.ts';
import type { Causes, OutlinePage, PairOrder } from './causes.ts';
import type { ComparisonWithFile } from './comparison.ts';
import { type BreakpointOffer, isDebugHistory } from './debugMessages.ts';
import { type DiagramFocus, type DiagramNotes, type FocusTarget, isDiagramOptions, isFocusTarget } from './diagramFocus.ts';
import type { LeftList } from './leftList.ts';
import { isLocation } from './location.ts';
import { type ComputedSummary, isProfileSubject, type ProfileSubject } from './profile.ts';
import type { RunStory, Tally } from './runStory.ts';
import { isSelection, type Phrase, type Selection } from './selection.ts';
import type { SiteTiming } from './siteTiming.ts';
import { type Area, type AreaSummary, isArea, type LaneSummary, type Statistics } from './statistics.ts';
import { type SteppingSource, steppingMethods } from './steppingSource.ts';
import {
  type CallValues,
  isValueSubject,
  isWhyQuestion,
  type Symptoms,
  type ValueSubject,
  type WhyAnswer,
  type WhyQuestion,
} from './values.ts';
import type { WorkTree } from './workTree.ts';

export type { Phrase, Selection };

export interface TimelineSource extends SteppingSource {
  /** Resolves when the trace is completely loaded: with true if only its first part was available before. */
  whenComplete(): Promise<boolean>;
  /**
   * Loads the excerpt of a long run that contains `atNs`, which has another numbering. {@link whenComplete} then refers to this excerpt.
   * Returns the last {@link RowOptions}, converted to its lanes; null if the excerpt is already loaded.
   */
  load(atNs: Nanoseconds): Promise<RowOptions | null>;
  overview(): Promise<Overview>;
  /** The row list. Row indexes in tiles and timeline positions refer to the last returned `generation`. */
  rows(rowOptions: RowOptions): Promise<RowList>;
  tile(request: TileRequest): Promise<Tile>;
  /** The tile of a new view, at a fixed resolution. The view can request it with its rows, before it knows its time range. */
  firstTile(): Promise<Tile>;
  minimap(columns: number): Promise<Minimap>;
  detail(selection: Selection): Promise<Detail>;
  /** Null for items without causes, such as lanes. The first call for a trace or a snapshot reads all its rows. */
  causes(selection: Selection): Promise<Causes | null>;
  /** Null unless both items have causes. */
  order(a: Selection, b: Selection): Promise<PairOrder | null>;
  /** The children in the tree of events: threads for null, the events from `fromNs` on for a thread's lane, otherwise effects. */
  outline(parent: Selection | null, fromNs: Nanoseconds, skipped: number): Promise<OutlinePage>;
  /** The time range and row of an item. The caller expands the lanes that hide it. */
  locate(selection: Selection): Promise<TimelinePosition>;
  /** The target of keyboard navigation: the next or previous item of the same task. */
  neighbor(selection: Selection, direction: (typeof directions)[number]): Promise<Selection | null>;
  search(query: string, limit: number): Promise<SearchResult>;
  /** The rows [first, first + count) of the table of requests, tests, outgoing calls and commands. */
  activities(query: ActivityQuery, first: number, count: number): Promise<ActivityPage>;
  /** The item itself if it is in that table, or else the request or test for which it works; null if there is none. */
  activityOf(selection: Selection): Promise<ActivityLink | null>;
  /** The calls of the two events whose order decides a search; null unless this is a trace of its failing or passing run. */
  decidingOrder(): Promise<RowSubject | null>;
  bookmark(selection: Selection): Promise<Bookmark>;
  /** Null if the item is not in the loaded part. */
  findBookmark(bookmark: Bookmark): Promise<Selection | null>;
  bookmarkRows(options: RowOptions): Promise<RowsBookmark>;
  /** Omits the lanes that are not in the loaded part. */
  findRows(bookmark: RowsBookmark): Promise<RowOptions>;
  /** Compares this run, A, with the bytes of another `.ctrace` file, B. */
  compare(bytes: ArrayBuffer): Promise<ComparisonWithFile>;
  /** The task in which a debugger has stopped, or else the slice that ended last; null if the records of the stop have not arrived yet. */
  findTask(position: Omit<DebugPosition, 'runId'>): Promise<Selection | null>;
  /** The lane of a thread; null if its records have not arrived yet. */
  findThread(address: Omit<TaskAddress, 'taskId'>): Promise<number | null>;
  /** The call stack beyond `await`: the task that awaits the item's task or else has created it, then the same for that task, and so on. */
  asyncStack(selection: Selection): Promise<readonly AsyncFrame[]>;
  /** The open wait of a task, else the slice in which it last resumed. Ignores stops in a debugger. Returns other items unchanged. */
  latestStep(selection: Selection): Promise<Selection>;
  /** The breakpoints that can be generated for an item. */
  breakpoints(selection: Selection): Promise<readonly BreakpointOffer[]>;
  /** Null unless the lane is a function, a thread, or has several activities. */
  laneSummary(lane: LaneIndex): Promise<LaneSummary | null>;
  areaSummary(area: Area): Promise<AreaSummary>;
  /** @param area - null for the whole run */
  statistics(area: Area | null): Promise<Statistics>;
  /** Which functions computed. Null if the subject has no CPU samples, and there is nothing to offer. */
  computed(subject: ProfileSubject): Promise<ComputedSummary | null>;
  /** The text of a `.cpuprofile` file. */
  cpuProfile(subject: ProfileSubject): Promise<string>;
  siteTimings(): Promise<readonly SiteTiming[]>;
  /** The findings so far. For findings with very many occurrences, `evidence` is truncated. */
  findings(): Promise<readonly Finding[]>;
  /** The calls in the picture of a race, a deadlock or a failure; null if no finding with this id has a picture. */
  findingSubject(id: string): Promise<RowSubject | null>;
  runStory(): Promise<RunStory>;
  /** The story from an earlier reading of the same trace, or null. It comes at once, so its rows may not be loaded yet. */
  storedStory(): Promise<RunStory | null>;
  /** A story that has only the findings. Null if there are none, or if the trace is small or live. */
  earlyStory(): Promise<RunStory | null>;
  /** What is still there at a moment. That of the end is a part of the story. */
  leftAt(atNs: Nanoseconds): Promise<LeftList>;
  /** What has happened to the things that a line has made or used. */
  histories(file: string, line: number): Promise<Histories>;
  /** The values of a call. This and the next two read all values at their first use for a trace or a snapshot. Null if there are none. */
  callValues(subject: ValueSubject): Promise<CallValues | null>;
  why(question: WhyQuestion): Promise<WhyAnswer>;
  symptoms(): Promise<Symptoms>;
  /** The tasks and waits at a source location: the first `limit` in order of time. */
  findBySource(range: SourceRange, limit: number): Promise<SourceMatches>;
  /** The space-time diagram of the Messages view. Its points have other indexes after the trace has grown.  */
  diagram(options: DiagramOptions): Promise<Diagram & DiagramNotes>;
  diagramSlice(options: DiagramOptions, range: Extent): Promise<DiagramSlice>;
  /** Null if there is no such point. */
  diagramFocus(options: DiagramOptions, target: FocusTarget): Promise<DiagramFocus | null>;
}

const directions = ['next', 'previous'] as const;

const isLimit = integer(0, 100_000);
const isRowItem = shape({ kind: oneOf(['task', 'span'] as const), index: isIndex }) as Check<RowItem>;
const hasCalls = shape({
  calls: optional(listOf(shape({ name: text(), tasks: listOf(isIndex, 100) }), 100)),
  notes: optional(listOf(shape({ task: isIndex, atNs: isNumber, text: text(), location: nullOr(isLocation) }), 100)),
  finding: optional(
    shape({
      failed: listOf(isIndex, 100),
      cycle: listOf(shape({ task: isIndex, waitsFor: isIndex, name: optional(text()) }), 100),
      isError: isBoolean,
    }),
  ),
});
const isRowSubject = (value: unknown): value is RowSubject => isRowItem(value) && hasCalls(value);
const isRowOptions: Check<RowOptions> = shape({
  toggled: listOf(isIndex),
  oneTaskPerRow: listOf(isIndex),
  pinned: listOf(isIndex, maxPinnedRows),
  hideIdle: isBoolean,
  filter: text(10_000),
  hideUnmatched: isBoolean,
  subject: optional(isRowSubject),
  swimLanes: optional(oneOf(['ifSmall', 'always'] as const)),
  swimLaneArea: optional(isArea),
  showsClocks: optional(isBoolean),
  axis: optional(oneOf(['auto', 'logical', 'real'] as const)),
  showsRepetitions: optional(isBoolean),
  isHeld: optional(isBoolean),
  debugged: optional(isDebugHistory),
});

export const isRowsBookmark: Check<RowsBookmark> = shape({
  options: isRowOptions,
  lanes: listOf(text()),
  subject: optional(isBookmark),
  unfolded: optional(listOf(isRowBookmark, maxUnfolded)),
});

/** The parameter checks of each method. The client, the server and all wrappers of a source take their methods from this record. */
export const sourceMethods: ParameterChecks<TimelineSource> = {
  whenComplete: [],
  load: [isNumber],
  overview: [],
  rows: [isRowOptions],
  tile: [shape({ fromNs: isNumber, toNs: isNumber, firstRow: isNumber, endRow: isNumber, nsPerPixel: isPositive })],
  firstTile: [],
  minimap: [integer(1, 100_000)],
  detail: [isSelection],
  causes: [isSelection],
  order: [isSelection, isSelection],
  outline: [nullOr(isSelection), isNumber, isIndex],
  locate: [isSelection],
  neighbor: [isSelection, oneOf(directions)],
  search: [text(10_000), isLimit],
  activities: [isActivityQuery, isIndex, integer(0, maxPageRows)],
  activityOf: [isSelection],
  decidingOrder: [],
  bookmark: [isSelection],
  findBookmark: [isBookmark],
  bookmarkRows: [isRowOptions],
  findRows: [isRowsBookmark],
  compare: [(value) => value instanceof ArrayBuffer],
  findTask: [shape({ pid: isNumber, threadId: isNumber, taskId: isNumber, timeNs: isNumber })],
  findThread: [shape({ pid: isNumber, threadId: isNumber })],
  asyncStack: [isSelection],
  latestStep: [isSelection],
  breakpoints: [isSelection],
  ...steppingMethods,
  laneSummary: [isIndex],
  areaSummary: [isArea],
  statistics: [nullOr(isArea)],
  computed: [isProfileSubject],
  cpuProfile: [isProfileSubject],
  siteTimings: [],
  findings: [],
  findingSubject: [text()],
  runStory: [],
  storedStory: [],
  earlyStory: [],
  leftAt: [isNumber],
  histories: [text(), isIndex],
  callValues: [isValueSubject],
  why: [isWhyQuestion],
  symptoms: [],
  diagram: [isDiagramOptions],
  diagramSlice: [isDiagramOptions, shape({ fromX: isNumber, toX: isNumber })],
  diagramFocus: [isDiagramOptions, isFocusTarget],
  findBySource: [
    shape({ files: listOf(text(), 10), line: isIndex, body: nullOr(shape({ firstLine: isIndex, lastLine: isIndex })) }),
    isLimit,
  ],
};

export interface Overview {
  readonly title: string;
  readonly startedAt: string;
  readonly level: TraceLevel;
  /** End of the loaded part of the run. */
  readonly durationNs: Nanoseconds;
  /** The loaded part of a long run; null if the whole run is loaded. */
  readonly excerpt: RunExcerpt | null;
  /** The breaks in the time axis; absent if there are none. */
  readonly standstills?: readonly Standstill[];
  readonly counts: {
    readonly machines: number;
    readonly processes: number;
    readonly threads: number;
    readonly tasks: number;
    readonly slices: number;
    readonly events: number;
    readonly messages: number;
    readonly lost: number;
    readonly lostAtMost: number;
  };
  /** The numbers of rows in the table of requests, tests, outgoing calls and commands. Absent if it is empty. */
  readonly activities?: Readonly<Record<TableKind, number>>;
  /** Absent until a request or test has ended. */
  readonly tally?: Tally;
  /** Set if the headline of the run counts its messages. */
  readonly isAboutMessages?: true;
  /** Set if the trace holds values or states, or has seen fields of messages. */
  readonly fields?: TraceFields;
  /** Set if the run was recorded with `--variables`. `none`: the loaded part has no values all the same. */
  readonly values?: 'recorded' | 'none';
  /** These two are traits of the run for `firstViewOf`. */
  readonly hasActivities?: true;
  readonly opensInMessages?: true;
  /** Set if requests have written to a database, and no two of these have overlapped. The run then could not show their races. */
  readonly hasSerialWrites?: true;
  /** Set if the program has declared `title`. `range`: the first call of the function on which it wants the timeline to open. */
  readonly declared?: { readonly command: string; readonly range: { readonly fromNs: Nanoseconds; readonly toNs: Nanoseconds } | null };
  /** Set if `title` names the tests of this command. */
  readonly command?: string;
  /** Only for a run that has ended with 0. */
  readonly uncalled?: UncalledFunctions;
  /** Set if the trace is from another tool. It has no `ended`. */
  readonly isImported?: true;
  readonly isSimulated?: true;
  readonly hasVariables?: true;
  /** The event that saved the trace; null if there is none. */
  readonly trigger: Trigger | null;
  /** True while only the first part of the trace has been loaded. */
  readonly isPartial: boolean;
  /** Indexes of items stay valid as long as this is the same, also while the trace grows. */
  readonly numbering: string;
  /** How the program ended, as text; null while it runs. */
  readonly ended: string | null;
  /** True if the program ended by an uncaught error, an exit code other than 0, or a signal that users do not stop programs with. */
  readonly failed: boolean;
  /** Whether a signal such as SIGTERM ended the program, which is how users stop it, or the tracer was detached. */
  readonly stopped: boolean;
  /** The number of threads of the starts that a watcher has replaced. Absent if there are none. */
  readonly replacedThreads?: number;
  /** Set if the run is incomplete or has nothing to check: the sentence that takes the place of "No findings". */
  readonly whyUnchecked?: string;
  /** Descriptions of missing data, one sentence each. */
  readonly gaps: readonly string[];
  /** How many of the gaps only say that an option has matched nothing. */
  readonly unmatchedOptions?: number;
}

export interface RowList {
  readonly generation: number;
  readonly rows: readonly Row[];
  /** Null unless the rows are swim-lanes. */
  readonly swimLanes: SwimLanes | null;
}

export interface Minimap {
  /** One series per process, with `columns` values: the average number of threads that ran in each part of the run. */
  readonly series: readonly { readonly name: string; readonly hue: number; readonly values: Float32Array }[];
  /** Where the window of a new view begins: after loading if that takes much of the run, otherwise at 0. */
  readonly workStartNs: Nanoseconds;
  /** How long loading took before the first call of user code, or 0 if that was short. Absent while the program runs. */
  readonly startUpNs?: Nanoseconds;
  /** When user code last ran, or a request last ended. Absent if the run has ended, or that is unknown. */
  readonly lastActiveNs?: Nanoseconds;
}

/** A line in an editor. */
export interface SourceRange {
  /** Absolute paths or URLs of the file. A file opened through a symbolic link has two. */
  readonly files: readonly string[];
  readonly line: number;
  /** First and last line of the innermost function that contains the line; null if there is none or it is unknown. */
  readonly body: { readonly firstLine: number; readonly lastLine: number } | null;
}

export interface SourceMatches {
  /** `line`: the matches are on the line itself. `body`: the line has none, and the matches are tasks of the function that contains it. */
  readonly scope: 'line' | 'body';
  readonly total: number;
  readonly selections: readonly Selection[];
}

export interface AsyncFrame {
  readonly relation: 'awaiter' | 'creator';
  readonly name: string;
  /** The `await` of an awaiter; otherwise the source of the task. */
  readonly source: SourceLocation | null;
  readonly select: Selection;
}

export interface Detail {
  readonly title: string;
  /** Set if `title` can contain values. Notes take this one, because they are stored and exported. */
  readonly titleWithoutValues?: string;
  /** `running, part 2 of 5` */
  readonly kind: string;
  /** The line of the item itself, as opposed to links in its facts. Null if unknown. */
  readonly source: SourceLocation | null;
  /** Says why `source` is null, if such an item usually has one. */
  readonly noLine?: string;
  /** Of a message: the line that has received it, if that is known. */
  readonly receiveSource?: SourceLocation;
  /** Sentences to read first: the item's finding, and what a wait was for. */
  readonly lead: readonly (readonly Phrase[])[];
  readonly facts: readonly { readonly name: string; readonly value: readonly Phrase[] }[];
  /** Set if {@link TimelineSource.why} can start at this item. */
  readonly canAskWhy?: true;
  /** Only for a request or test. */
  readonly work?: WorkTree;
  /** The history of the task or the causes of its wait, one line per step. `time` is formatted. */
  readonly history: {
    readonly title: string;
    readonly lines: readonly { readonly time: string; readonly text: readonly Phrase[] }[];
  };
  /** Vector clock of the event that represents the item: an entry for each thread, the event's own thread first. */
  readonly vectorClock: readonly { readonly thread: string; readonly value: number; readonly own: boolean }[];
  /** Messages whose arrows are highlighted. */
  readonly messages: readonly MessageIndex[];
  /** All of the above as plain text, for the clipboard. */
  readonly plain: string;
}

export interface TimelinePosition {
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
  /** −1 if a collapsed lane hides the row. `lanes` then lists the lanes to expand, outermost first. */
  readonly row: number;
  readonly lanes: readonly LaneIndex[];
}

export interface SearchResult {
  readonly total: number;
  readonly matches: readonly {
    readonly selection: Selection;
    readonly title: string;
    readonly facts: string;
  }[];
  /** Why the request is invalid; null if it is valid. */
  readonly problem: string | null;
  /** Says how the matches differ from what was asked. */
  readonly note?: string;
}
