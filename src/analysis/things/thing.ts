// A thing is what calls wait on or share, such as a stream, a timer or a file. Each has the line that made it, a state and a history.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { type ThingKind, type ThingStep, thingSteps } from '../../model/kinds/thingKinds.ts';
import type { SourceIndex, TaskIndex, ThreadIndex } from '../../model/trace/indexes.ts';
import type { SourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../../model/units.ts';

export interface Thing {
  readonly kind: ThingKind;
  /** For a file, the first thread that has used it. */
  readonly thread: ThreadIndex;
  /** Its class, the path of a file, the call of a timer or lock, the function of a generator, or the kind of handles. */
  readonly name: string;
  /** The event of listeners, or the remote port of sockets; otherwise empty. */
  readonly detail: string;
  /** The user's line that has made it, also through a package. Null if no user code has led to it. */
  readonly location: SourceLocation | null;
  /** Of handles: the package that this line has called. */
  readonly packageName?: string | undefined;
  /** Set if no line of the user was on the stack, so that `location` is the first one that has used it or waited for it. */
  readonly isMadeByLibrary?: true;
  /** The id of its resource within the thread; absent for a thing that the analysis derives. */
  readonly id?: number;
  /** The things that it has passed to its listeners; absent if there are none. */
  readonly emitted?: readonly Thing[];
  /** The call of the function that contains that line; 0 if unknown. */
  readonly caller: SourceIndex;
  /** The task that has made it. */
  readonly task: TaskIndex;
  readonly createdNs: Nanoseconds;
  /** In order of time. */
  readonly steps: readonly HistoryEntry[];
}

export interface HistoryEntry {
  readonly step: ThingStep;
  readonly timeNs: Nanoseconds;
  /** −1 for a state, which is read between callbacks. */
  readonly task: TaskIndex;
  readonly source: SourceIndex;
  /** With `--deep`: the line of a package that has taken the step. */
  readonly packageSource?: SourceIndex;
  readonly amount: number;
  readonly detail: string;
}

const states: ReadonlySet<ThingStep> = new Set([...thingSteps.slice(0, thingSteps.indexOf('count') + 1), 'close']);

export function isState(step: ThingStep): boolean {
  return states.has(step);
}

export function stepOf(step: ThingStep, timeNs: Nanoseconds, task: TaskIndex = -1, source: SourceIndex = 0, detail = ''): HistoryEntry {
  return { step, timeNs, task, source, amount: 0, detail };
}

export function stepsUntil({ steps }: Thing, atNs: Nanoseconds): readonly HistoryEntry[] {
  return steps.slice(
    0,
    countBefore(steps.length, (at) => steps[at].timeNs <= atNs),
  );
}

/** Undefined if it has had none by then. */
export function stateAt(thing: Thing, atNs: Nanoseconds): HistoryEntry | undefined {
  return stepsUntil(thing, atNs).findLast(({ step }) => isState(step));
}
