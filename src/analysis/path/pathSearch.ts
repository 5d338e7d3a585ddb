// Searches a critical path backwards: from each block to its latest dependency. Long because all kinds of steps move one position.
//
//     main     [a1: calls b and c, awaits both]                          [a2]
//     b            [b1]···· timer ····[b2]                                ↑ needs b2 and c2; c2 is later
//     c                [c1]·············· socket ··············[c2] ──────┘
//
// From a2, the search goes to c2, over the wait for the socket to c1, and into a1. The timer of b is not on the path, so shortening it gains
// nothing. Each step covers the time from its dependency to the start of the step after it, so the steps add up to the whole.
// If the thread was too busy to read the socket before c2, that part of the wait belongs to the code that it ran.

import { functionCodes, transportCode } from '../../model/codes.ts';
import type { EventIndex, SliceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { loadedFrom, programThreadOf } from '../../model/trace/runs.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { isUserCall } from '../../model/userCode.ts';
import { eventKinds, nameOf, transports, waitReasons } from '../../model/vocabulary.ts';
import { heldFrom, unreadBefore } from '../account/readiness.ts';
import { commandOfWait } from '../attribution/commandCalls.ts';
import { waitsBehindErrors } from '../attribution/earlyErrors.ts';
import { arrivalsIn, isAccept, originOf } from '../blocks/arrivals.ts';
import { partsOf } from '../blocks/blockParts.ts';
import {
  blockOf,
  blocksOf,
  busyTime,
  endOfBlock,
  maxBreakNs,
  nextInBlock,
  type Point,
  pointOfTask,
  threadOfSlice,
  waitBefore,
  yieldEndedIn,
} from '../blocks/blocks.ts';
import type { Pausable } from '../pausable.ts';
import { threadName } from '../threadNames.ts';
import { lastHoldBefore } from '../time/heldTime.ts';
import { timeByCode } from './busyCode.ts';
import { isOnlyComputing } from './busyThread.ts';
import { dependenciesOf, isOfLoop } from './dependencies.ts';
import type { Dependency } from './directDependencies.ts';
import { type LoopEnd, unknownLoopEndsOf } from './loopEnds.ts';
import { extendChain, labelOfCode, labelOfWait, type PathStep, type StepLabel, type WaitChain } from './pathSteps.ts';
import { startOfWaitForTick } from './periodicWork.ts';
import { StepBin } from './stepBin.ts';
import { StepList } from './stepList.ts';
import { splitStep } from './threadWorkSteps.ts';

/** A view can wait for a search of so many blocks. */
export const quickBlocks = 20_000;
/** The work of a search is measured in blocks. */
const costOfStep = 1 / 10;
const costOfRow = 1 / 1000;
/** A few milliseconds. */
const costBetweenPauses = 1_000;
/** A path with up to this many steps is never cut because of their number. */
const minSteps = 100_000;
/** Beyond so many steps, short ones are joined. */
const maxSingleSteps = 5_000;
/** Most blocks have two or three. */
const maxStepsPerBlock = 4;
/** Work always starts a little before its `await`. A head start is a step of its own from this time and this part of the wait on. */
const minHeadStartNs = 5e6;
const minHeadStart = 1 / 20;
/** If more than so many blocks that delay a result fit into this part of the path, they get one step for each function. */
const maxSingleBlocks = 8;
const partOfBin = 1 / 1000;

const isMessage = ({ what }: Dependency): boolean => what === 'message';

export class PathSearch {
  readonly steps: StepList;
  readonly #trace: Trace;
  readonly #maxBlocks: number;
  readonly #maxSteps: number;
  readonly #binNs: Nanoseconds;
  #fromNs: Nanoseconds;
  /** The path is known from this time on. */
  #nowNs: Nanoseconds;
  #chain: WaitChain | null = null;
  /** Of the job or message whose handler the path has just left. */
  #sender: Dependency | undefined;
  #isAhead = false;
  #cost = 0;
  #hasTriedSkip = false;
  /** The earliest steps, which are not in the list yet. */
  #bin: StepBin | null = null;

  constructor(trace: Trace, fromNs: Nanoseconds, toNs: Nanoseconds, maxBlocks: number) {
    this.steps = new StepList(trace);
    this.#trace = trace;
    this.#maxBlocks = maxBlocks;
    this.#maxSteps = Math.max(minSteps, maxBlocks * maxStepsPerBlock);
    this.#binNs = (toNs - fromNs) * partOfBin;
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
      const isQuick = this.#cost < quickBlocks;
      point = this.#stepToSender(point.block) ?? this.#stepToDependency(point.block);
      if (isQuick) this.steps.quickLength = this.steps.length;
      else if (point !== null && !this.#hasTriedSkip) point = this.#skipComputing(point);
      if (this.#cost < pausedAtCost + costBetweenPauses) continue;
      pausedAtCost = this.#cost;
      yield;
    }
    this.#closeBin();
    this.steps.isLong = this.#cost >= quickBlocks;
  }

  #mayContinue(): boolean {
    return this.#nowNs > this.#fromNs && this.#cost < this.#maxBlocks && this.steps.length < this.#maxSteps;
  }

  /** If the thread has done nothing but compute since its first block, adds that code by function, and returns the end of that block. */
  #skipComputing(point: Point): Point | null {
    this.#hasTriedSkip = true;
    const trace = this.#trace;
    const thread = threadOfSlice(trace, point.block);
    const first = blocksOf(trace)[thread][0];
    const fromNs = Math.max(this.#fromNs, trace.slices.endNs.at(first));
    if (point.block === first || !isOnlyComputing(trace, thread, { fromNs, toNs: this.#nowNs })) return point;

    const addBreak = (sinceNs: Nanoseconds): void =>
      this.#add('waited', { name: threadName(trace, thread), source: 0 }, thread, null, sinceNs);
    this.#addCode(point.block, trace.slices.startNs.at(point.block));
    this.#addCodeAhead(point.block, fromNs, addBreak);
    addBreak(fromNs);
    return endOfBlock(trace, first);
  }

  /** Synchronous calls, such as `spawnSync`, receive in the middle of a block what was sent after its start. */
  #stepToSender(block: SliceIndex): Point | null {
    const { events, slices } = this.#trace;
    const arrival = arrivalsIn(this.#trace, block, this.#nowNs).at(-1);
    if (arrival === undefined) return null;
    const sender = originOf(this.#trace, arrival);
    if (sender === null || sender.block === block || sender.atNs <= slices.startNs.at(block)) return null;
    this.#addCode(block, events.timeNs.at(arrival));
    this.#addArrival(arrival, sender.atNs);
    return sender;
  }

  #stepToDependency(block: SliceIndex): Point | null {
    const trace = this.#trace;
    const { slices, waits } = trace;
    const unknownLoop = unknownLoopEndsOf(trace).get(block);
    if (unknownLoop !== undefined && unknownLoop.endNs <= this.#nowNs) this.steps.markUnknownLoop(unknownLoop);
    this.#addCode(block, slices.startNs.at(block));
    const wait = waitBefore(trace, block);
    this.#chain = extendChain(trace, this.#chain, wait);
    this.#chain = extendChain(trace, this.#chain, yieldEndedIn(trace, block));
    if (this.#chain !== null && this.#completesError(block, this.#chain.wait)) return this.#stepToCall(block, this.#chain.wait);
    const dependencies = dependenciesOf(trace, block);
    // A message that was sent before the previous callback of its handle ended has waited in a queue. The path stays with its own sender.
    const queued = dependencies[0]?.isPresumed && dependencies[0].what === 'ready' ? dependencies.find(isMessage) : undefined;
    const latest = this.#orSender(block, dependencies, queued ?? dependencies.at(0));
    if (latest === undefined) {
      if (this.#chain !== null && commandOfWait(trace, this.#chain.wait)?.hasEndedWait) return this.#stepToCall(block, this.#chain.wait);
      // The run starts with its first process.
      const thread = threadOfSlice(trace, block);
      if (block === blocksOf(trace)[programThreadOf(trace, thread)][0]) this.#addStart(block, -1, loadedFrom(trace, thread));
    } else if (waitReasons[waits.reason[wait]] === 'debugger') this.#nowNs = Math.min(this.#nowNs, latest.atNs);
    else if (latest.what === 'started') this.#addStart(block, latest.event, latest.atNs);
    else if (latest.event >= 0) {
      const [thread, addRest] = [threadOfSlice(trace, block), (fromNs: Nanoseconds): void => this.#addArrival(latest.event, fromNs)];
      // A queue of messages can be longer than a turn of the event loop.
      const isQueued = queued !== undefined || 2 * busyTime(trace, thread, latest.atNs, this.#nowNs) > this.#nowNs - latest.atNs;
      this.#addCodeAhead(block, isQueued ? latest.atNs : heldFrom(trace, block, latest.atNs), addRest);
      addRest(latest.atNs);
    } else {
      const since = startOfWaitForTick(trace, block, this.#chain, latest.atNs) ?? latest;
      const addReady = (fromNs: Nanoseconds): void => this.#addWait('ready', slices.task[block], wait, fromNs);
      const heldNs = latest.what === 'waited' ? heldFrom(trace, block, since.atNs) : since.atNs;
      this.#addCodeAhead(block, heldNs, addReady, latest.what === 'ready' ? since.block : -1);
      // While its thread slept, was stopped, or ran callbacks without records and did not poll, a callback counts as ready.
      if (latest.what === 'waited' && this.#nowNs - heldNs >= maxBreakNs) addReady(heldNs);
      const count = this.steps.length;
      this.#addWait(latest.what, slices.task[block], wait, since.atNs, slices.endNs.at(since.block));
      if (latest.isGuess && this.steps.length > count) this.steps.markGuess();
      if (latest.loop !== undefined) this.#dropWaitsOf(latest.loop);
      return since;
    }
    return latest ?? null;
  }

  /**
   * A library fetches a job through its own callbacks. The path follows those back until it would pass the send, and then goes to the
   * sender. If it meets the user's code first, the job has waited for an earlier one.
   */
  #orSender(block: SliceIndex, dependencies: readonly Dependency[], latest: Dependency | undefined): Dependency | undefined {
    const { events, slices } = this.#trace;
    if (isUserCall(this.#trace, slices.task[block])) this.#sender = undefined;
    this.#sender = dependencies.find(({ event }) => event >= 0 && events.detail[event] === transportCode.broker) ?? this.#sender;
    const sender = this.#sender;
    if (sender === undefined || (latest !== undefined && latest.atNs > sender.atNs)) return latest;
    this.#sender = undefined;
    return sender;
  }

  /** Whether the block reads the rest of a failed statement's answer, behind which the call of this wait was queued. */
  #completesError(block: SliceIndex, wait: WaitIndex): boolean {
    const { startNs, endNs } = this.#trace.slices;
    const completeNs = waitsBehindErrors(this.#trace).get(wait);
    return completeNs !== undefined && startNs.at(block) <= completeNs && completeNs <= endNs.at(block);
  }

  /** In a closer look, a socket that was opened at level `watch` has no wait. The call whose answer it has read has one. */
  #stepToCall(block: SliceIndex, wait: WaitIndex): Point | null {
    const [task, sinceNs] = [this.#trace.waits.task[wait], this.#trace.waits.startNs.at(wait)];
    this.#addWait('ready', task, wait, Math.max(sinceNs, unreadBefore(this.#trace, block, wait)));
    this.#addWait('waited', task, wait, sinceNs);
    return pointOfTask(this.#trace, task, sinceNs);
  }

  /** Adds the code that ran before a block from `sinceNs` on. `addBreak` adds the times in which none did. `waker` has made it ready. */
  #addCodeAhead(block: SliceIndex, sinceNs: Nanoseconds, addBreak: (fromNs: Nanoseconds) => void, waker: SliceIndex = -1): void {
    const trace = this.#trace;
    const { startNs, endNs } = trace.slices;
    const fromNs = Math.max(sinceNs, this.#fromNs);
    let last = fromNs < this.#nowNs ? blockOf(trace, block, -1) : -1;
    while (last >= 0 && endNs.at(last) > fromNs && this.#mayContinue()) {
      if (this.#nowNs - endNs.at(last) >= maxBreakNs) addBreak(endNs.at(last));
      const bin = [last];
      const binFromNs = Math.max(fromNs, this.#nowNs - this.#binNs);
      for (last = blockOf(trace, last, -1); last >= 0 && startNs.at(last) >= binFromNs; last = blockOf(trace, last, -1)) {
        if (startNs.at(bin.at(-1)!) - endNs.at(last) >= maxBreakNs) break;
        bin.push(last);
      }
      const chain = this.#chain;
      [this.#chain, this.#isAhead] = [null, true];
      if (bin.length > maxSingleBlocks) this.#addByFunction(bin);
      else
        for (const each of bin) {
          if (each === waker) this.#chain = chain;
          this.#addCode(each, fromNs);
        }
      [this.#chain, this.#isAhead] = [chain, false];
      this.#dropLaterWaits();
    }
    // The rest of the wait must not be taken for the code that the search has skipped.
    if (last >= 0 && endNs.at(last) > fromNs) this.#fromNs = Math.max(this.#fromNs, this.#nowNs);
  }

  /** `blocks` are the last first. The steps have the right lengths, but not the order in which the code ran. */
  #addByFunction(blocks: readonly SliceIndex[]): void {
    const fromNs = this.#trace.slices.startNs.at(blocks.at(-1)!);
    const sums = timeByCode(this.#trace, blocks, fromNs, this.#nowNs);
    const scale = (this.#nowNs - fromNs) / sums.reduce((total, { ns }) => total + ns, 0);
    const thread = threadOfSlice(this.#trace, blocks[0]);
    for (const [at, { slice, ns }] of sums.entries())
      this.#addSlice(slice, thread, at === sums.length - 1 ? fromNs : Math.max(fromNs, Math.round(this.#nowNs - ns * scale)));
    this.#cost += sums.length * costOfStep + blocks.length * costOfRow;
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
    const startNs = Math.max(sinceNs, this.#fromNs);
    if (startNs >= this.#nowNs) return this.#dropLaterWaits();
    const label = labelOfCode(this.#trace, this.#trace.slices.task[index], this.#chain);
    const bin = this.#bin?.fits(thread, startNs, this.#nowNs) ? this.#bin : this.#openBin(thread, startNs);
    if (bin === null) return this.#add('ran', label, thread, { kind: 'slice', index }, startNs);
    bin.add(label, index, this.#chain, this.#isAhead, startNs);
    this.#nowNs = startNs;
    this.#dropLaterWaits();
  }

  #openBin(thread: ThreadIndex, startNs: Nanoseconds): StepBin | null {
    this.#closeBin();
    const fromNs = this.#nowNs - Math.min(this.#binNs / 2, maxBreakNs);
    if (this.steps.length >= maxSingleSteps && startNs >= fromNs) this.#bin = StepBin.open(this.#trace, thread, fromNs, this.#nowNs);
    return this.#bin;
  }

  #closeBin(): void {
    this.#bin?.prependTo(this.steps);
    this.#bin = null;
  }

  /** `blockEndNs`: the end of the block that started the work. An `await` in that block has given it no head start, however slow the block was. */
  #addWait(what: PathStep['what'], task: TaskIndex, wait: WaitIndex, sinceNs: Nanoseconds, blockEndNs: Nanoseconds = sinceNs): void {
    const row = wait < 0 ? null : ({ kind: 'wait', index: wait } as const);
    // A callback may have run many times in a gap. The path is known only from its end on.
    if (wait < 0 || !functionCodes.has(this.#trace.tasks.kind[task])) {
      const gap = this.#trace.threads[this.#trace.tasks.thread[task]].gaps.findLast(({ toNs }) => toNs <= this.#nowNs);
      if (gap !== undefined && gap.toNs > sinceNs) this.#fromNs = Math.max(this.#fromNs, gap.toNs);
    }
    if (sinceNs >= this.#nowNs) return this.#dropLaterWaits();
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
      this.#closeBin();
      // The step has a hole wherever a debugger held its thread.
      const hold = lastHoldBefore(this.#trace, thread, this.#nowNs);
      const fromNs = Math.max(startNs, hold?.toNs ?? startNs);
      const step = { what, name, source, thread, startNs: fromNs, endNs: this.#nowNs, row, chain: this.#chain, isAhead: this.#isAhead };
      const parts = fromNs < this.#nowNs ? splitStep(this.#trace, step) : [];
      for (let at = parts.length - 1; at >= 0; at--) this.steps.prepend(parts[at]);
      this.#nowNs = Math.max(startNs, hold?.fromNs ?? startNs);
    }
    this.#dropLaterWaits();
  }

  /** Before the change of its condition, the waits of a loop say nothing about the path. */
  #dropWaitsOf(loop: LoopEnd): void {
    while (this.#chain !== null && isOfLoop(this.#trace, loop, this.#trace.waits.task[this.#chain.wait])) this.#chain = this.#chain.outer;
  }

  #dropLaterWaits(): void {
    while (this.#chain !== null && this.#trace.waits.startNs.at(this.#chain.wait) >= this.#nowNs) this.#chain = this.#chain.outer;
  }
}
