// The swim-lanes in logical time: everything that the canvas, the panel, the SVG and the table of `steps` show.
// A position `x` is in pixels at the scale at which every label fits, and a row is an index in the list of rows.

import type { Queue } from '../../analysis/steps/queues.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { MessageIndex, SliceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation } from '../../model/trace/sourceLocation.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { startOfText } from '../../text/startOfText.ts';
import { t } from '../../text/translate.ts';
import type { Extent } from '../diagram/diagram.ts';
import type { Fold } from '../folds.ts';

export interface StepPicture {
  /** In the order of their starts. */
  readonly steps: readonly (ShownStep & Extent & { readonly onStackToX: number })[];
  readonly waits: readonly (ShownWait & Extent & { readonly readyX: number })[];
  readonly arrows: readonly (ShownArrow & Extent)[];
  readonly heads: readonly QueueHead[];
  readonly repetitions: readonly (Repetition & Extent)[];
  /** Of the outlines of marked steps. It follows the severity of a finding. */
  readonly markInk: 'alarm' | 'warning';
  /** Of a deadlock, and from where it is drawn. */
  readonly cycle: readonly CycleLink[];
  readonly cycleX: number;
  /** The number of later steps, for which the picture has no room. */
  readonly omitted: number;
  /** Whether the words of a step fit its column only on two lines. */
  readonly hasTwoLines: boolean;
  readonly width: number;
  /** Bends real time into this axis, so that whatever has a time has a position. See {@link foldedNsPerX}. */
  readonly folds: readonly Fold[];
}

/** The length of one unit of `x` in folded time. The time 0 is at the position 0. */
export const foldedNsPerX = 1e6;

export interface ShownStep extends TimeRange {
  /** Its position, from 1. At a stop of the debugger, the steps of lanes that have gone count too. */
  readonly number: number;
  readonly row: number;
  /** The row of its thread. */
  readonly threadRow: number;
  readonly slices: readonly SliceIndex[];
  /** Of its call. */
  readonly name: string;
  readonly queue: Queue;
  /** Of a tick or a microtask: the queue of the callback that it follows, if that callback is no step, as the timer of a sleep is none. */
  readonly after: Queue | null;
  /** The callback of the event loop that it belongs to or follows; −1 if unknown. */
  readonly macrotask: SliceIndex;
  readonly location: SourceLocation | null;
  /** What it has printed, sent, received, read, written or locked, in words. */
  readonly effects: readonly string[];
  /** Set if it has computed for long: its effects, and among them its duration. */
  readonly wordsOnBar?: readonly string[];
  /** Whether it has done none of that, so that its words only say how it ends. */
  readonly isPlain: boolean;
  /** Until when its call stays on the stack, below the calls that it starts. */
  readonly onStackToNs: Nanoseconds;
  /** At these times, at least this share of its bar has passed. */
  readonly anchors: readonly { readonly atNs: Nanoseconds; readonly share: number }[];
  readonly output: readonly string[];
  /** Whether it is a part of a race or of an answer. */
  readonly isMarked: boolean;
  /** Equal for steps that run the same code. */
  readonly signature: string;
}

/** `toNs` is the end of the trace if it has not ended. */
export interface ShownWait extends TimeRange {
  readonly wait: WaitIndex;
  readonly row: number;
  readonly name: string;
  readonly location: SourceLocation | null;
  readonly isOpen: boolean;
  /** Whether it was still open when the run ended. */
  readonly isStuck: boolean;
  /** From when it was in `queue`; `toNs` if it never was, or if that is unknown. */
  readonly readyNs: Nanoseconds;
  readonly queue: Queue | null;
  /** Such as `await load()`. */
  readonly target: string;
  /** Until it was ready. Empty if it was ready at once, or has not ended. */
  readonly duration: string;
  /** Whether the step of another call ends it. The picture then shows why it has taken so long. */
  readonly isEndedByLane: boolean;
}

/** One call of a deadlock waits for another. */
export interface CycleLink {
  readonly fromRow: number;
  readonly toRow: number;
  /** Such as `for dine #2`. */
  readonly text: string;
}

/** A row is −1 if that end is unknown. */
export interface ShownArrow extends TimeRange {
  /** −1 if one call wakes another. */
  readonly message: MessageIndex;
  readonly fromRow: number;
  readonly toRow: number;
  /** Empty if a step names it. */
  readonly caption: string;
  /** Set for a response that reports an error of its server. */
  readonly isFailure?: true;
}

/** Consecutive steps of a thread that one queue has run, within one callback of the event loop and its jobs. */
interface QueueHead extends Extent, Pick<ShownStep, 'threadRow' | 'queue' | 'after'> {}

/** The steps from `first` to before `end` only repeat those before them, and share one column. */
export interface Repetition {
  readonly first: number;
  readonly end: number;
}

export function repetitionAt<Found extends Repetition>(repetitions: readonly Found[], step: number): Found | undefined {
  return repetitions.find(({ first, end }) => step >= first && step < end);
}

/** These are the names that Node's documentation uses, so they are not translated. */
export function queueLabel(queue: Queue): string {
  if (queue === 'unknown') return t('unknown');
  return queue === 'io' ? 'I/O' : queue;
}

/** Such as `timers → microtasks`. */
export function queuePath({ queue, after }: Pick<ShownStep, 'queue' | 'after'>): string {
  return after === null ? queueLabel(queue) : `${queueLabel(after)} → ${queueLabel(queue)}`;
}

/** The words of an open wait, from the longest to the shortest. */
export function openWaitTexts({ target, location, isStuck }: ShownWait): readonly string[] {
  if (!isStuck) return [`${target} …`];
  const state = location === null ? t('still waiting') : t('still waiting at {0}', shortLocation(location));
  return [`${target} · ${state}`, state, t('still waiting')];
}

const maxLabelLength = 48;

/** Its words, or else its line. */
export function stepLabel({ effects, wordsOnBar: words = effects, location }: ShownStep): string {
  if (words.length === 0) return location === null ? t('code') : `:${location.line}`;
  const text = words.slice(0, maxLabelLength).join(', ');
  return text.length <= maxLabelLength ? text : `${startOfText(text, maxLabelLength - 1)}…`;
}
