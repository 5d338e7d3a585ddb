// Steps: the moments at which user code starts or continues, or gets a message. They are the unit in which runs are compared.

import type { EventIndex, SourceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Difference, RunName } from './difference.ts';

export type StepKind = 'call' | 'resume' | 'reaction' | 'callback' | 'interval' | 'request' | 'response' | 'message' | 'output';

export interface RunStep {
  readonly run: Run;
  readonly kind: StepKind;
  /** Of the function, the request or the sender; the text of output. */
  readonly name: string;
  /** Of a message that has one. */
  readonly messageName?: string | undefined;
  /** The same for all steps of both runs that do the same thing, such as resuming at one `await`. */
  readonly label: number;
  /** Unique within a run, and the same for the corresponding step of the other run. */
  readonly key: number;
  readonly thread: ThreadIndex;
  readonly task: TaskIndex;
  readonly source: SourceIndex;
  /** The wait that ends with this step; −1 if there is none. */
  readonly wait: WaitIndex;
  /** False if the task was still waiting at the end of the run, or was cancelled. */
  readonly hasHappened: boolean;
  /** Its event, which orders it within its thread. For a step that has not happened, the cancellation or else the number of events. */
  readonly position: EventIndex;
  /** The latest step of its thread that had to happen before it. */
  readonly cause: RunStep | null;
  /** The first step whose wait it ended; for a request, the first step that handled it. */
  readonly effect: RunStep | null;
  /** The corresponding step of the other run. */
  twin: RunStep | null;
}

export interface ComparedTrace {
  readonly trace: Trace;
  /** Why a part of its file could not be read; null if all of it was. */
  readonly damage: string | null;
  /** Set if a search has chosen the order of the run. Its delays are then no news. */
  readonly isOfSearch?: boolean;
}

export interface Run extends ComparedTrace {
  readonly name: RunName;
  /** By source: a number that is the same for the same code in both runs; 0 for none. */
  readonly sites: Uint32Array;
  readonly steps: Steps;
}

/** Causes come before their effects. */
export interface Steps {
  readonly length: number;
  /** Those with a twin. */
  readonly matched: readonly MatchedStep[];
  /** Creates an object for each step. */
  all(): readonly RunStep[];
}

export interface MatchedStep extends RunStep {
  readonly twin: MatchedStep;
}

/** A difference in what the program did. */
export interface Divergence extends Difference {
  /** The steps that it is about. */
  readonly steps: readonly RunStep[];
  /** Whether correct programs often have it too. */
  readonly isCommon: boolean;
}

export function isMatched(step: RunStep): step is MatchedStep {
  return step.twin !== null;
}

export function happenedInBoth(step: RunStep): step is MatchedStep {
  return step.hasHappened && step.twin?.hasHappened === true;
}

export function groupByLabel<Grouped extends RunStep>(steps: readonly Grouped[]): readonly (readonly Grouped[])[] {
  return [...Map.groupBy(steps, ({ label }) => label).values()];
}
