// The story of a run or of a time range: its headline, findings, critical path and messages.

import type { Finding } from '../analysis/findings/finding.ts';
import type { LongWait } from '../analysis/hangs/longWait.ts';
import type { ExercisedFunction } from '../analysis/workload/exercisedFunctions.ts';
import type { PartState } from '../analysis/workload/partLabels.ts';
import type { RowSubject } from '../layout/rows/rowLayout.ts';
import type { ServedKind } from '../model/codes.ts';
import type { TranslatableText } from '../model/texts/translatableText.ts';
import type { TimeRange } from '../model/trace/excerpt.ts';
import type { SpanIndex } from '../model/trace/indexes.ts';
import type { OffCpu, Timed } from '../model/trace/offCpu.ts';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../model/units.ts';
import type { LeftList } from './leftList.ts';
import type { NextStep } from './nextStep.ts';
import type { Workload } from './workload.ts';

export interface RangeStory {
  /** The most important ones that have evidence in the range. */
  readonly findings: readonly NumberedFinding[];
  /** Includes those that are not listed. */
  readonly findingCount: number;
  readonly timeSpent: TimeSpent;
  readonly traffic: Traffic;
}

export type FindingList = Pick<RangeStory, 'findings' | 'findingCount'>;

/** The requests, jobs or handlers of one kind that have ended, including those that were only counted. A job counts once, however often it was tried. */
export interface ServedCount {
  readonly kind: ServedKind;
  readonly count: number;
  readonly failed: number;
}

export interface OpenCount {
  readonly kind: ServedKind | 'test';
  readonly count: number;
}

/** What has ended so far. */
export interface Tally {
  readonly tests: number;
  /** Absent if none of the tests has failed. */
  readonly failedTests?: number;
  /** Only the kinds that the run has. */
  readonly served: readonly ServedCount[];
  /** Those that have not ended; absent if there are none. */
  readonly open?: readonly OpenCount[];
  /** Of the last failed request, job or handler that has a record: `GET /cart · HTTP 500`. */
  readonly lastFailure?: string;
  /** False if the trace has gaps, in which others may have ended. */
  readonly isExact: boolean;
  /** Set if a live trace has newer requests or tests, which have not been read yet. */
  readonly isBehind?: true;
}

export interface RunStory extends RangeStory {
  /** What had ended when the analysis began. */
  readonly tally?: Tally | undefined;
  readonly headline: string;
  /** Set if the headline only says how long the run took, and why. */
  readonly isAboutDuration?: true;
  /** Only of a server, a pool or a pipeline of streams. `hues`: by thread. */
  readonly workload?: Workload & { readonly hues: readonly number[] };
  /** Only of a server, for comparing its findings with those of an earlier run. */
  readonly exercised?: readonly ExercisedFunction[];
  /** The findings of the starts that a watcher has replaced, and how many of them the latest start shows to be gone, or only lacks. Absent if there are none. */
  readonly earlierStarts?: FindingList & { readonly goneCount: number; readonly unseenCount: number };
  readonly lastOutput: { readonly text: string; readonly select: StoryItem } | null;
  /** The sentence to show if there are no findings. */
  readonly noFindings: string;
  /** The first sentences about what is missing from the trace, such as code that was not instrumented. Problems may be missing too. */
  readonly missing: readonly string[];
  /** Whether the trace shows that a run without findings had no problems: it is complete, and has ended without a failure. */
  readonly isAllClear: boolean;
  readonly hasValues?: true;
  /** Absent if there is none, or the program is running. */
  readonly next?: NextStep;
  /** False if a newer story will follow: the program is running, or only the findings are known. */
  readonly isFinal: boolean;
  readonly routes: Routes;
  /** Empty unless the program is running. */
  readonly waiting: readonly LongWait[];
  readonly left: LeftList;
  /** Absent if no failure has a fact. */
  readonly meanwhile?: readonly MeanwhileEntry[];
  /** What the top-level code ran and awaited. In order of time and without overlaps, like `path`. */
  readonly program: readonly BandSegment[];
  readonly path: readonly BandSegment[];
}

/** A failure, and what ran beside it. */
export interface MeanwhileEntry {
  readonly failure: TranslatableText;
  /** Of the finding that reports the failure; undefined if none does. */
  readonly findingId?: string | undefined;
  /** `subject` shows the lanes of the calls; null if the trace has none of them. */
  readonly facts: readonly {
    readonly message: TranslatableText;
    readonly location: SourceLocation | null;
    readonly subject: RowSubject | null;
  }[];
}

export interface Routes {
  /** Set if some of them are jobs or handlers. */
  readonly hasHandlers?: true;
  /** Empty unless a server has answered a request. */
  readonly routes: readonly Route[];
  /** Sentences about what the numbers leave out; empty if there are none. */
  readonly note: string;
}

/** The answered requests with one name. */
export interface Route {
  readonly name: string;
  readonly count: number;
  readonly failed: number;
  /** Null if some requests of the run have no record. `count` is then a lower bound. */
  readonly medianNs: Nanoseconds | null;
  readonly slowestNs: Nanoseconds;
  readonly slowest: SpanIndex;
  /** What took the most time in all of them, and its part of their total time. Null if that is unknown. */
  readonly largest: {
    readonly action: Action;
    readonly share: number;
    readonly time: Timed;
    /** If that was code: the request or test for which it ran longest, which may have delayed the others. */
    readonly culprit?: { readonly span: SpanIndex; readonly name: string };
  } | null;
}

export interface StoryItem {
  readonly kind: 'slice' | 'wait' | 'event' | 'lane';
  readonly index: number;
}

export interface NumberedFinding extends Finding {
  /** The position among all findings of the run, from 1. */
  readonly number: number;
  /** The calls in the picture of a race, a deadlock or a failure, and the subject that shows this picture. */
  readonly involved?: readonly number[];
  readonly subject?: RowSubject;
  /** As its rule says. */
  readonly isAboutTime?: true;
  /** Where its first evidence is. `rowKeys`: the rows that can show it, the most specific first. */
  readonly flag: TimeRange & { readonly rowKeys: readonly number[] };
  /** Where the rest of its evidence is, if that has flags too. */
  readonly otherFlags?: readonly NumberedFinding['flag'][];
}

/** What some code or thread did, possibly many times. */
export interface Action {
  /** Equal for equal actions. */
  readonly id: string;
  /** `renderPage waited for a timer` */
  readonly label: string;
  /** `renderPage` */
  readonly shortLabel: string;
  /** What the time went into: `waiting for timers in renderPage` */
  readonly cost: string;
  readonly source: SourceLocation | null;
  readonly state: PartState;
}

/** The steps with the same action. `hue` and `select` are those of the longest one. */
export interface ActionTotal extends OffCpu {
  readonly action: Action;
  readonly ns: Nanoseconds;
  readonly hue: number;
  readonly select: StoryItem;
}

/** One step, or consecutive steps that are too short to be drawn. */
export interface BandSegment extends TimeRange {
  readonly steps: number;
  readonly runningNs: Nanoseconds;
  readonly largest: ActionTotal;
}

/** The run's critical path within the range. */
export interface TimeSpent {
  readonly totalNs: Nanoseconds;
  /** Where the path begins if it lacks the start of the range, because of its length or a gap; otherwise null. */
  readonly knownFromNs: Nanoseconds | null;
  /** The largest ones first. They may add up to less than the total. */
  readonly parts: readonly ActionTotal[];
  /** Sentences about what made all parts longer, or makes them uncertain. */
  readonly note?: string | undefined;
}

export interface Traffic {
  /** The sum of all links and `unreceived`. */
  readonly messages: number;
  /** Still in flight, or sent to a closed endpoint. */
  readonly unreceived: number;
  /** A thread, a group of threads, or untraced peers: the clients of a port, an address, or the rest. */
  readonly nodes: readonly { readonly name: string; readonly hue: number }[];
  readonly links: readonly TrafficLink[];
  /** The most frequent names of messages, the most frequent first. */
  readonly names: readonly { readonly name: string; readonly count: number }[];
}

/** The messages between the nodes `a` ≤ `b`. Those within a node count as `forward`. */
export interface TrafficLink {
  readonly a: number;
  readonly b: number;
  readonly forward: number;
  readonly back: number;
}

/** No view says that a run with such a finding has ended normally, whatever its exit code. */
export function hasErrors(findings: readonly Pick<Finding, 'severity'>[]): boolean {
  return findings.some(({ severity }) => severity === 'error');
}
