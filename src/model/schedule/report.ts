// The result of an exploration, as `explore --json` prints it.

import type { FailureKind, FaultKind } from '../kinds/faultKinds.ts';
import type { TranslatableText } from '../texts/translatableText.ts';
import type { SourceLocation } from '../trace/sourceLocation.ts';
import type { RealAction } from './consent.ts';
import type { Fault } from './faults.ts';
import type { OutsideServer } from './servers.ts';

export const defaultRuns = 100;
/** How long `--all` searches without `--runs` or `--for`. */
export const defaultAllOrdersMs = 60_000;

/** In the traces of a failure, the two events whose order decides have performance marks that start with these texts. */
export const orderMarks = ['First: ', 'Second: '] as const;
/** These marks are in the code that has started their operations. */
export const startMarks = ['start of the first event', 'start of the second event'] as const;
/** If an event is a command of a database, such a mark follows its write. */
export const commandMarks = ['the first command is written', 'the second command is written'] as const;

export interface DecidingEvent {
  readonly thread: string;
  /** Of its step; empty for a delay. */
  readonly lineage: string;
  /** A clause such as "readFile (bank.js:6) completes". */
  readonly text: TranslatableText;
  /** In user code if possible; null if unknown. */
  readonly place: SourceLocation | null;
}

/** Why a run fails. */
export interface FailureExplanation {
  /** One sentence that names the two events whose order decides, or says that there are none. */
  readonly sentence: TranslatableText;
  /** The two events in the order of the failing run; null if unknown. */
  readonly order: readonly [first: DecidingEvent, second: DecidingEvent] | null;
  /** What has to be slow for that order, each as a sentence. */
  readonly delays: readonly DecidingEvent[];
}

/** A fault of a simulated run, or its failure. */
export interface StorySentence {
  readonly text: TranslatableText;
  /** In virtual time. */
  readonly atMs: number;
  /** Set if it tells of a message that the program had sent before `atMs`, and kept in a timer or a queue until then. */
  readonly sentMs?: number;
  /** The lines that it names, in their order. */
  readonly places: readonly SourceLocation[];
}

/** What a search for faults has tried. */
export interface TriedFaults {
  readonly nodes: readonly string[];
  /** For each kind that the program can have: how often it has hit something. */
  readonly faults: Readonly<Partial<Record<FaultKind, number>>>;
  /** Where nodes share a thread: the kinds that could not hit them, each with its reason in English. */
  readonly notApplied?: readonly string[];
  /** The names of the messages to which faults were tied. */
  readonly messages: readonly string[];
  readonly simulatedMs: number;
  readonly invariants: readonly string[];
  /** Set if the run without faults has reported tests. */
  readonly hasTests?: boolean;
  /** Why the verdict means less than it seems to. */
  readonly doubts: readonly TranslatableText[];
  /** What else would have been a failure. */
  readonly failOn: readonly FailureKind[];
  /** Null if the program ends by itself. */
  readonly cutOffAfterMs: number | null;
  /** The addresses at which no node listens, and the files outside of the project that nodes write. */
  readonly refused: readonly string[];
  readonly sharedFiles: readonly string[];
}

/** What `replay --json` prints for a simulated run. */
export interface ReplayReport {
  readonly version: 1;
  /** How it compares with the recording, in English. */
  readonly result: string;
  readonly failureKind: FailureKind | null;
  readonly sentences: readonly StorySentence[];
  readonly doubts: TriedFaults['doubts'];
  /** The faults of the plan that did not happen. `doubts` tells of them too. */
  readonly missedFaults: readonly Fault[];
  /** Absolute paths of `--out` and `--trace`. */
  readonly file: string | null;
  readonly trace: string | null;
}

export interface FoundFailure {
  /** The line of the output that names the error, or how the command ended. */
  readonly error: string;
  readonly seed: number;
  readonly story: FailureExplanation;
  /** Only with `--faults`. `sentences` has one for each fault, and then one for the failure. */
  readonly cluster?: {
    readonly kind: FailureKind;
    readonly faults: readonly Fault[];
    readonly sentences: readonly StorySentence[];
    /** Whether each of the faults is known to be needed. */
    readonly isShrunk: boolean;
  };
  /** The end of the output. */
  readonly output: string;
  /** Absolute path of the file for `replay`. */
  readonly file: string;
  /** Absolute paths of the traces of the failing run and of the most similar passing one, and of the HTML timeline of the first. */
  readonly timelines: { readonly failing: string; readonly passing: string | null; readonly html: string } | null;
}

/** The runs that have passed although calls of the user were still waiting at their end. */
export interface LeftWaiting {
  readonly runs: number;
  /** Such as `bank.js:12`. */
  readonly places: readonly string[];
}

/**
 * `stuck`: calls that the program needed never settled, which fails. `waiting`: it has passed, although calls still waited that may be
 * idle. `livelock`: only with `--all`, a loop would poll forever.
 */
export type Ending = 'passed' | 'failed' | 'deadlock' | 'stuck' | 'livelock' | 'waiting' | 'timeout';

/** What some runs have printed, and how they have ended. */
export interface Outcome {
  readonly output: readonly string[];
  readonly ending: Ending;
  /** Null if they have not failed. */
  readonly error: string | null;
  /** Set if one order has given different messages. `error` is then one of them. */
  readonly isErrorVarying?: true;
  /** In a search for faults with an invariant: how many further outputs the runs with this ending have had. */
  readonly otherOutputs?: number;
  readonly runs: number;
  /** Absolute path of a file for `replay`. */
  readonly schedule: string | null;
}

export type ExplorationVerdict =
  | { readonly kind: 'failure'; readonly failure: FoundFailure }
  /** `unconfirmed`: runs that failed, but not again with the same delays. */
  | {
      readonly kind: 'noFailure';
      readonly unconfirmed: number;
      readonly error: string | null;
      readonly leftWaiting?: LeftWaiting | undefined;
    }
  | {
      readonly kind: 'alwaysFails';
      readonly error: string;
      readonly output: string;
      /** Null if the search has ended before that run. */
      readonly passesUnscheduled: boolean | null;
      readonly hasDeadlock?: boolean;
    };

/** The fields of every search. */
interface Search {
  readonly version: 1;
  /** The number of schedules that were tried, without those for shrinking. */
  readonly runs: number;
  /** How many of them had different orders. */
  readonly orders: number;
  readonly durationMs: number;
  readonly isCanceled: boolean;
  /** Why the verdict means less than it seems to. */
  readonly doubts: readonly TranslatableText[];
  /** Absolute paths of the files outside of the copy to which the program has written. A doubt names the first of them. */
  readonly realFiles: readonly string[];
  /** Absolute path of the saved schedule; null if there is none. If all runs have passed or all have failed, it is that of the first. */
  readonly file: string | null;
  /** Set if a file of the search could not be written: the first such file, and the reason. `file` is null if it is missing too. */
  readonly unsaved?: string | undefined;
}

export interface ListedOutcomes {
  /** Failures come first. */
  readonly outcomes: readonly Outcome[];
  /** Whether nearly every run has printed something else. `outcomes` then has one entry for each ending, without output. */
  readonly isOutputVarying: boolean;
}

/** The fields of a search whose runs can reach outside servers. A simulated run can't. */
export interface RealRuns {
  readonly servers: readonly OutsideServer[];
  /** Whether a command of `--reset` has run before each run. */
  readonly hasReset: boolean;
  /** Set if the runs could not share a process: a sentence with the reason. */
  readonly freshProcesses?: TranslatableText | undefined;
}

/** A preliminary report has no outcomes yet, and no `fitsAllOrders`. */
interface DelaysSearch extends Search, RealRuns, Partial<ListedOutcomes> {
  /** Set if the run without delays has failed, so that the search has looked for an order that passes. */
  readonly failsWithoutDelays?: true;
  /** Whether the first order has passed, and then failed on a server that other runs had used. */
  readonly hasFailedOnUsedData: boolean;
  /** Whether the program is small, and has used nothing that `--all` could not order. */
  readonly fitsAllOrders?: boolean;
}

interface AllOrdersSearch extends Search, RealRuns, ListedOutcomes {
  /** Whether all orders were tried. If not, `doubts` says why. */
  readonly isComplete: boolean;
  /** Set if the search has stopped early: the absolute path of the file for `--continue`. */
  readonly state?: string | undefined;
  /** Set if the limit of `--for` or `--runs` has stopped the search early. */
  readonly limit?: { readonly ms: number } | { readonly runs: number } | undefined;
}

interface FaultsSearch extends Search, ListedOutcomes {
  readonly tried: TriedFaults;
}

export type DelaysReport = ExplorationVerdict & DelaysSearch;
export type AllOrdersReport = ExplorationVerdict & AllOrdersSearch;
export type FaultsReport = ExplorationVerdict & FaultsSearch;
export type SchedulesReport = DelaysReport | AllOrdersReport;
/** The JSON has no field that names the mode, so readers narrow with the two functions below. */
export type ExplorationReport = SchedulesReport | FaultsReport;

export function isAllOrdersReport(report: ExplorationReport): report is AllOrdersReport {
  return 'isComplete' in report;
}

export function isFaultsReport(report: ExplorationReport): report is FaultsReport {
  return 'tried' in report;
}

/** With `--json --progress`, each is printed to stderr as one line. `maxRuns` is null if only the time is limited. */
export interface ExplorationProgress {
  readonly phase: 'exploring' | 'shrinking' | 'recording';
  readonly runs: number;
  readonly maxRuns: number | null;
  /** Only with `--all`: the outcomes so far, and the orders that are known to be still open. */
  readonly outcomes?: number;
  readonly openOrders?: number;
  /** A line is repeated with what is known of a failure. Its schedule is saved, but a later report can refute it. */
  readonly report?: DelaysReport;
}

/** With `--json --ask`, it is printed to stderr as one line, and the command waits for "y" or "n" on the standard input. */
export interface ConsentQuestion {
  readonly actions: readonly RealAction[];
}
