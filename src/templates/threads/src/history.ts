// The events of a run, in one order on which all threads agree.

import { channel } from 'node:diagnostics_channel';

const trace = channel('trace-concurrency');
const kinds = ['request', 'start', 'finish', 'block', 'unblock', 'put', 'take'] as const;
export type Kind = (typeof kinds)[number];

/** An actor, such as a thread, does something with an item, such as a job or a fork. */
export interface Event {
  readonly kind: Kind;
  readonly actor: number;
  readonly item: number;
  /** For the table only. The laws use the order. */
  readonly atMs: number;
}

export type History = readonly Event[];

/** What the events mean in one experiment, such as "thread {actor} starts job {item}". */
export type Sentences = Partial<Record<Kind, string>>;

/** Plain data and shared memory, so that it can be sent to a thread. */
export interface Run {
  readonly seed: number;
  /** A story is short, and marks its events on the timeline. */
  readonly isStory: boolean;
  readonly threadName: string;
  /** Whether each actor has a thread to itself. On the timeline, that has the name of the actor, such as "philosopher 3". */
  readonly hasThreadPerActor?: boolean;
  readonly sentences: Sentences;
  readonly startNs: bigint;
  readonly eventCount: Int32Array;
  readonly log: Int32Array;
}

const maxEvents = 4096;
const cellsPerEvent = 4;
const unwritten = -1;

/** Integers that all threads see, initially 0. */
export function sharedCells(count: number): Int32Array {
  return new Int32Array(new SharedArrayBuffer(count * Int32Array.BYTES_PER_ELEMENT));
}

export function createRun(seed: number, { isStory = false, threadName = 'worker' } = {}): Run {
  const log = sharedCells(maxEvents * cellsPerEvent).fill(unwritten);
  return { seed, isStory, threadName, sentences: {}, startNs: process.hrtime.bigint(), eventCount: sharedCells(1), log };
}

/** Takes no lock, which could hide a race: an atomic counter gives each event its place. */
export function record(run: Run, kind: Kind, actor: number, item: number): void {
  const place = Atomics.add(run.eventCount, 0, 1) * cellsPerEvent;
  if (place >= run.log.length) throw new Error(`More than ${maxEvents} events with seed ${run.seed}. Look for an endless loop.`);
  run.log.set([actor, item, Number(process.hrtime.bigint() - run.startNs) / 1000], place + 1);
  Atomics.store(run.log, place, kinds.indexOf(kind));
  const sentence = run.isStory && describe(run.sentences, { kind, actor, item });
  if (!sentence) return;
  if (run.hasThreadPerActor) trace.publish({ node: sentence.split(' ', 2).join(' ') });
  performance.mark(sentence);
}

/** Can be called during a run. Then it ends before the first event that is still being written. */
export function historyOf({ log }: Run): History {
  const history: Event[] = [];
  for (let place = 0; place < log.length && Atomics.load(log, place) !== unwritten; place += cellsPerEvent) {
    history.push({ kind: kinds[log[place]], actor: log[place + 1], item: log[place + 2], atMs: log[place + 3] / 1000 });
  }
  return history;
}

export function describe(sentences: Sentences, { kind, actor, item }: Omit<Event, 'atMs'>): string | undefined {
  return sentences[kind]?.replace('{actor}', String(actor)).replace('{item}', String(item));
}

export function narrationOf(sentences: Sentences, history: History): string[] {
  const narrated = history.filter(({ kind }) => kind in sentences);
  return narrated.map((event) => `${(event.atMs - history[0].atMs).toFixed(0).padStart(5)} ms  ${describe(sentences, event)}`);
}

export const only = (history: History, kind: Kind): History => history.filter((event) => event.kind === kind);
export const durationMs = (history: History): number => history.at(-1)!.atMs - history[0].atMs;
export const range = (length: number): number[] => Array.from({ length }, (_, index) => index);

/** The highest level of a counter that one kind of event raises and another lowers. */
export function peak(history: History, up: Kind = 'start', down: Kind = 'finish'): number {
  let [level, highest] = [0, 0];
  for (const { kind } of history) {
    if (kind === up) highest = Math.max(highest, ++level);
    if (kind === down) level--;
  }
  return highest;
}
