// Searches a critical path backwards: from each block to its latest dependency.
//
//     main     [a1: calls b and c, awaits both]                          [a2]
//     b            [b1]···· timer ····[b2]                                ↑ needs b2 and c2; c2 is later
//     c                [c1]·············· socket ··············[c2] ──────┘
//
// From a2, the search goes to c2, over the wait for the socket to c1, and into a1. The timer of b is not on the path, so shortening it gains
// nothing. Each step covers the time from its dependency to the start of the step after it, so the steps add up to the whole.

import { functionCodes } from '../../model/codes.ts';
import { IntegerColumn } from '../../model/columns/integerColumn.ts';
import type { EventIndex, SliceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { loadedFrom, programThreadOf } from '../../model/trace/runs.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { eventKinds, nameOf, transports, waitReasons } from '../../model/vocabulary.ts';
import { arrivalsIn, isAccept } from '../blocks/arrivals.ts';
import { blocksOf, nextInBlock, type Point, pointOfEvent, threadOfSlice, waitBefore } from '../blocks/blocks.ts';
import type { Pausable } from '../pausable.ts';
import { threadName } from '../threadNames.ts';
import { lastHoldBefore } from '../time/heldTime.ts';
import { unreadBefore } from './answeredCalls.ts';
import { dependenciesOf } from './dependencies.ts';
import { sleepBefore, stallBefore } from './lastWork.ts';
import { extendChain, labelOfCode, labelOfWait, type PathStep, type StepLabel, type WaitChain } from './pathSteps.ts';
import { startOfWaitForTick } from './periodicWork.ts';
import { StepList } from './stepList.ts';

/** The work of a search is measured in blocks. */
const costOfStep = 1 / 10;
const costOfRow = 1 / 1000;
/** A few milliseconds. */
const costBetweenPauses = 1_000;
/** A path with up to this many steps is never cut because of their number. */
const minSteps = 100_000;
/** Most blocks have two or three. */
const maxStepsPerBlock = 4;
/** Work always starts a little before its `await`. A head start is a step of its own from this time and this part of the wait on. */
const minHeadStartNs = 5e6;
const minHeadStart = 1 / 20;

export class PathSearch {
  readonly steps: StepList;
  readonly #trace: Trace;
  readonly #maxBlocks: number;
  readonly #maxSteps: number;
  #fromNs: Nanoseconds;
  /** The path is known from this time on. */
  #nowNs: Nanoseconds;
  #chain: WaitChain | null = null;
  #cost = 0;

  constructor(trace: Trace, fromNs: Nanoseconds, toNs: Nanoseconds, maxBlocks: number) {
    this.steps = new StepList(trace);
    this.#trace = trace;
    this.#maxBlocks = maxBlocks;
    this.#maxSteps = Math.max(minSteps, maxBlocks * maxStepsPerBlock);
    this.#fromNs = fromNs;
    this.#nowNs = toNs;
  }

  /** `open`: the waits that lasted from `last` until the end of the path, the outermost first. */
  *search(last: Point, open: readonly WaitIndex[]): Pausable<void> {
    const trace = this.#trace;
    const thread = threadOfSlice(trace, last.block);
    for (const wait of open) this.#chain = extendChain(trace, this.#chain, wait);
    const innermost = open.at(-1);
    if (innermost === undefined) this.#add('waited', { name: threadName(trace, thread), source: 0 }, thread, null, last.atNs);
    else this.#addWait('waited', trace.waits.task[innermost], innermost, last.atNs);
    let pausedAtCost = 0;
    for (let point: Point | null = last; point !== null && this.#mayContinue(); this.#cost++) {
      point = this.#stepToSender(point.block) ?? this.#stepToDependency(point.block);
      if (this.#cost < pausedAtCost + costBetweenPauses) continue;
      pausedAtCost = this.#cost;
      yield;
    }
  }

  #mayContinue(): boolean {
    return this.#nowNs > this.#fromNs && this.#cost < this.#maxBlocks && this.steps.length < this.#maxSteps;
  }

  /** Synchronous calls, such as `spawnSync`, receive in the middle of a block what was sent after its start. */
  #stepToSender(block: SliceIndex): Point | null {
    const { events, slices } = this.#trace;
    const arrival = arrivalsIn(this.#trace, block, this.#nowNs).at(-1);
    if (arrival === undefined) return null;
    const sender = pointOfEvent(this.#trace, events.cause[arrival]);
    if (sender === null || sender.block === block || sender.atNs <= slices.startNs.at(block)) return null;
    this.#addCode(block, events.timeNs.at(arrival));
    this.#addArrival(arrival, sender.atNs);
    return sender;
  }

  #stepToDependency(block: SliceIndex): Point | null {
    const trace = this.#trace;
    const { slices, waits } = trace;
    this.#addCode(block, slices.startNs.at(block));
    const wait = waitBefore(trace, block);
    this.#chain = extendChain(trace, this.#chain, wait);
    const latest = dependenciesOf(trace, block).at(0);
    if (latest === undefined) {
      // The run starts with its first process.
      const thread = threadOfSlice(trace, block);
      if (block === blocksOf(trace)[programThreadOf(trace, thread)][0]) this.#addStart(block, -1, loadedFrom(trace, thread));
    } else if (waitReasons[waits.reason[wait]] === 'debugger') this.#nowNs = Math.min(this.#nowNs, latest.atNs);
    else if (latest.what === 'started') this.#addStart(block, latest.event, latest.atNs);
    else if (latest.event >= 0) this.#addArrival(latest.event, latest.atNs);
    else {
      const since = startOfWaitForTick(trace, block, this.#chain, latest.atNs) ?? latest;
      if (latest.what === 'waited') {
        this.#addStall(block, wait, since.atNs);
        this.#addUnpolled(block, wait, since.atNs);
      }
      const count = this.steps.length;
      this.#addWait(latest.what, slices.task[block], wait, since.atNs, slices.endNs.at(since.block));
      if (latest.isGuess && this.steps.length > count) this.steps.markGuess();
      return since;
    }
    return latest ?? null;
  }

  /** The time in which other code blocked a callback belongs to that code. */
  #addStall(block: SliceIndex, wait: WaitIndex, sinceNs: Nanoseconds): void {
    const stall = stallBefore(this.#trace, block, sinceNs);
    if (stall === null) return;
    this.#addWait('ready', this.#trace.slices.task[block], wait, stall.atNs);
    const chain = this.#chain;
    this.#chain = null;
    this.#addCode(stall.block, sinceNs);
    this.#chain = chain;
  }

  /** While its thread slept, or ran other callbacks without polling, a callback counts as ready. */
  #addUnpolled(block: SliceIndex, wait: WaitIndex, sinceNs: Nanoseconds): void {
    const trace = this.#trace;
    const fromNs = Math.min(sleepBefore(trace, block, sinceNs), unreadBefore(trace, block, wait));
    if (fromNs < this.#nowNs) this.#addWait('ready', trace.slices.task[block], wait, Math.max(sinceNs, fromNs));
  }

  /** Adds a step for each part of a block in which another slice was on top of the stack. */
  #addCode(block: SliceIndex, sinceNs: Nanoseconds): void {
    const trace = this.#trace;
    const { slices } = trace;
    const thread = threadOfSlice(trace, block);
    if (nextInBlock(trace, block) < 0 && slices.startNs.at(block) < this.#nowNs) {
      // Most blocks are a single slice.
      this.#cost += costOfStep + costOfRow;
      return this.#addSlice(block, thread, Math.max(sinceNs, slices.startNs.at(block)));
    }
    const parts = partsOf(trace, block, this.#nowNs);
    const count = parts.length / 2;
    const startOf = (at: number): Nanoseconds => {
      const [slice, after] = [parts.at(2 * at), parts.at(2 * at + 1)];
      return after < 0 ? slices.startNs.at(slice) : slices.endNs.at(after);
    };
    // One block can contain millions of calls. The path then starts inside of it.
    const first = Math.max(0, count - Math.max(1, this.#maxSteps - this.steps.length));
    if (first > 0) this.#fromNs = Math.max(this.#fromNs, startOf(first));
    this.#cost += count * costOfStep + Math.ceil(count / 2) * costOfRow;
    for (let at = count - 1; at >= first; at--) this.#addSlice(parts.at(2 * at), thread, Math.max(sinceNs, startOf(at)));
    parts.clear();
  }

  #addSlice(index: SliceIndex, thread: ThreadIndex, sinceNs: Nanoseconds): void {
    this.#add('ran', labelOfCode(this.#trace, this.#trace.slices.task[index], this.#chain), thread, { kind: 'slice', index }, sinceNs);
  }

  /** `blockEndNs`: the end of the block that started the work. An `await` in that block has given it no head start, however slow the block was. */
  #addWait(what: PathStep['what'], task: TaskIndex, wait: WaitIndex, sinceNs: Nanoseconds, blockEndNs: Nanoseconds = sinceNs): void {
    const row = wait < 0 ? null : ({ kind: 'wait', index: wait } as const);
    // A callback may have run many times in a gap. The path is known only from its end on.
    if (wait < 0 || !functionCodes.has(this.#trace.tasks.kind[task])) {
      const gap = this.#trace.threads[this.#trace.tasks.thread[task]].gaps.findLast(({ toNs }) => toNs <= this.#nowNs);
      if (gap !== undefined && gap.toNs > sinceNs) this.#fromNs = Math.max(this.#fromNs, gap.toNs);
    }
    const add = (fromNs: Nanoseconds): void =>
      this.#add(what, labelOfWait(this.#trace, task, this.#chain), this.#trace.tasks.thread[task], row, fromNs);
    const awaitedNs = this.#chain === null || this.#chain.wait === wait ? sinceNs : this.#trace.waits.startNs.at(this.#chain.wait);
    if (what === 'waited' && awaitedNs - blockEndNs > Math.max(minHeadStartNs, (this.#nowNs - sinceNs) * minHeadStart)) {
      // The time before the `await` began belongs to the timer or socket alone.
      add(awaitedNs);
      const chain = this.#chain;
      this.#chain = null;
      add(sinceNs);
      this.#chain = chain;
      this.#dropLaterWaits();
    } else add(sinceNs);
  }

  #addArrival(index: EventIndex, sinceNs: Nanoseconds): void {
    const { events, strings } = this.#trace;
    const isJoin = eventKinds[events.kind[index]] === 'join';
    const name = isJoin
      ? threadName(this.#trace, threadOfEvent(this.#trace, events.cause[index]))
      : strings[events.name[index]] || `${nameOf(transports, events.detail[index])}${isAccept(this.#trace, index) ? ' connection' : ''}`;
    const label = { name, source: events.source[index] };
    this.#add(isJoin ? 'waited' : 'message', label, threadOfEvent(this.#trace, index), { kind: 'event', index }, sinceNs);
  }

  #addStart(block: SliceIndex, spawn: EventIndex, sinceNs: Nanoseconds): void {
    const thread = threadOfSlice(this.#trace, block);
    const label = { name: threadName(this.#trace, thread), source: spawn < 0 ? 0 : this.#trace.events.source[spawn] };
    this.#add('started', label, thread, spawn < 0 ? null : { kind: 'event', index: spawn }, sinceNs);
  }

  #add(what: PathStep['what'], { name, source }: StepLabel, thread: ThreadIndex, row: PathStep['row'], sinceNs: Nanoseconds): void {
    const startNs = Math.max(sinceNs, this.#fromNs);
    while (startNs < this.#nowNs) {
      // The step has a hole wherever a debugger held its thread.
      const hold = lastHoldBefore(this.#trace, thread, this.#nowNs);
      const fromNs = Math.max(startNs, hold?.toNs ?? startNs);
      if (fromNs < this.#nowNs)
        this.steps.prepend({ what, name, source, thread, startNs: fromNs, endNs: this.#nowNs, row, chain: this.#chain });
      this.#nowNs = Math.max(startNs, hold?.fromNs ?? startNs);
    }
    this.#dropLaterWaits();
  }

  #dropLaterWaits(): void {
    while (this.#chain !== null && this.#trace.waits.startNs.at(this.#chain.wait) >= this.#nowNs) this.#chain = this.#chain.outer;
  }
}

/** For each part of a block that starts before `toNs`: the slice on top of the stack, and the one whose end starts the part, or else −1. */
function partsOf(trace: Trace, block: SliceIndex, toNs: Nanoseconds): IntegerColumn {
  const { startNs, depth } = trace.slices;
  const parts = new IntegerColumn();
  const stack: SliceIndex[] = [];
  const returnTo = (length: number): void => {
    while (stack.length > Math.max(1, length)) {
      parts.push(stack.at(-2)!);
      parts.push(stack.pop()!);
    }
  };
  for (let slice = block; slice >= 0 && startNs.at(slice) < toNs; slice = nextInBlock(trace, slice)) {
    returnTo(depth[slice]);
    stack.push(slice);
    parts.push(slice);
    parts.push(-1);
  }
  returnTo(1);
  return parts;
}
