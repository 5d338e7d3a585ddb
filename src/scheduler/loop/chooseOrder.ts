// Runs the pending callbacks in the order that `explore --all` has chosen, and logs each choice with what its step has used.
//
// Any timer and any file operation can be next, because a sleep or the disk may take any time. Only immediates restrict that. They run
// after the poll, so once one is queued, the loop can only finish its current phase, and go from the timers to the poll:
//
//     queued in a timer                other timers that were pending then, then any completions, then the immediates
//     queued in a file's callback      the completions of operations that were pending then, then the immediates

import { type ChoiceName, type ChoicePlan, type Footprint, maxChoices } from '../../model/schedule/choices.ts';
import { canBeChosen, isFileEffect, type StepKind } from '../../model/schedule/stepKinds.ts';
import type { Accesses } from '../accesses/watchAccesses.ts';
import type { LogLimit } from '../limitLog.ts';
import { describeCall, nextStepId, type Operation } from '../operations.ts';
import type { ThreadLog } from '../threadLog.ts';
import { type Decision, idle, type Order } from './decision.ts';
import type { LoopParts } from './phases.ts';
import { PollingLoops } from './pollingLoops.ts';
import { isDeadline, TestDeadlines } from './testDeadlines.ts';

interface Candidate {
  readonly name: ChoiceName;
  readonly operation: Operation;
  readonly kind: StepKind;
  readonly keepsRunning: boolean;
  /** Its name, and for immediates also their number. */
  readonly key: string;
}

export interface ChoosingParts extends LoopParts {
  readonly accesses: Accesses;
  readonly log: ThreadLog;
  readonly logLimit: LogLimit;
  /** Decides once the program has used something whose order can't be chosen. */
  readonly afterwards: Order;
  /** Their callbacks are no choice, like those of other work of Node.js itself. */
  readonly ofLoader: ReadonlySet<Operation>;
  readonly onUnordered: (name: string) => void;
  readonly onEndless: () => void;
}

/** A loop that seems to be in a livelock gets these further steps, in case it has a state that no probe shows. */
const stepsToConfirmLivelock = 40;

export class ChosenOrder implements Order {
  /** Set when the program has used something whose order can't be chosen. */
  isGivenUp = false;
  readonly #parts: ChoosingParts;
  readonly #plan: ChoicePlan;
  /** By name: the number of the choice at which it was first pending. */
  readonly #pendingSince = new Map<ChoiceName, number>();
  #count = 0;
  #backgroundTimers = 0;
  /** Set while only loops that poll are left: their lines, and the further steps that they have had. */
  #livelock: { readonly lines: string; steps: number } | undefined;
  readonly #loops: PollingLoops;
  readonly #deadlines: TestDeadlines;
  #loggedPath: number | undefined;
  /** `isOrdered`: whether immediates were queued before it. `others`: the keys of all callbacks that were pending then. */
  #running: { readonly chosen: Candidate; readonly isOrdered: boolean; readonly others: ReadonlySet<string> } | undefined;
  /** If the running step has started the continuation of a join: the number of operations by then, and the callbacks that were pending. */
  #beforeContinuation: { readonly operations: number; readonly keys: readonly string[] } | undefined;
  /** The phase of the last callback, with the operations that were pending at its start. */
  #phase: { readonly kind: StepKind; readonly operations: ReadonlySet<Operation> } | undefined;

  constructor(parts: ChoosingParts, plan: ChoicePlan) {
    this.#parts = parts;
    this.#plan = plan;
    this.#loops = new PollingLoops(parts.accesses.run.footprints);
    this.#deadlines = new TestDeadlines(parts, parts.logLimit);
    parts.accesses.run.joins.onContinuation = () => {
      const others = this.#listCandidates().filter(({ operation }) => !operation.site.isBackground);
      this.#beforeContinuation = { operations: parts.operations.count, keys: others.map(({ key }) => key) };
    };
    parts.timers.keepPending();
    parts.log.write(['choosing']);
  }

  decide(hasWaited: boolean): Decision {
    if (this.isGivenUp) return this.#parts.afterwards.decide(hasWaited);
    const ofLoader = this.#parts.operations.ready().find((operation) => this.#parts.ofLoader.has(operation));
    if (ofLoader !== undefined) return { kind: 'run', run: () => this.#parts.steps.deliver(ofLoader) };
    const all = this.#listCandidates();
    const background = this.#runBackground(all);
    if (background !== undefined) return background;

    const own = all.filter(({ operation }) => !operation.site.isBackground);
    this.#endStep(own);
    this.#logPath();
    for (const each of own) if (!each.keepsRunning && !isDeadline(each)) this.#parts.logLimit('unreferenced', each.operation.site.api);
    const isOver = !all.some(({ keepsRunning }) => keepsRunning);
    if (!isOver && own.length === 0) return this.#runBackgroundTimer(all);
    const admitted = this.#deadlines.admit(own, this.#parts.accesses.takeVaryingSleep());
    const awake = isOver ? [] : this.#withoutPolling(admitted);
    if (awake.length === 0 && !isOver) return this.#confirmLivelock(admitted);
    if (this.#livelock !== undefined) this.#parts.logLimit('endingLoop', this.#livelock.lines);
    this.#livelock = undefined;
    if (isOver) return idle;
    if (this.#count === maxChoices) return this.#endEndlessRun();

    const hasImmediates = awake.some(({ kind }) => kind === 'immediate');
    const chosen = this.#choose(hasImmediates ? awake.filter((each) => this.#mayPrecedeImmediates(each)) : awake);
    if (!isFileEffect(chosen.kind) && (!hasImmediates || chosen.kind !== this.#phase?.kind))
      this.#phase = { kind: chosen.kind, operations: new Set(own.map(({ operation }) => operation)) };
    return this.#start(chosen, hasImmediates, own);
  }

  #start(chosen: Candidate, isOrdered: boolean, own: readonly Candidate[]): Decision {
    this.#running = { chosen, isOrdered, others: new Set(own.map(({ key }) => key)) };
    this.#beforeContinuation = undefined;
    this.#parts.accesses.startStep(chosen.operation, chosen.kind);
    const decision = this.#run(chosen);
    this.#deadlines.startStep(chosen);
    return decision;
  }

  #logPath(): void {
    const { hash } = this.#parts.accesses.run.values.path;
    if (hash !== this.#loggedPath) this.#parts.log.write(['path', hash]);
    this.#loggedPath = hash;
  }

  /** Only timers of Node.js itself keep the thread running, as while `node:test` waits for a test. There is nothing to choose. */
  #runBackgroundTimer(timers: readonly Candidate[]): Decision {
    if (++this.#backgroundTimers > maxChoices) return this.#endEndlessRun();
    const dueMsOf = ({ operation }: Candidate): number => this.#parts.timers.dueMsOf(nextStepId(operation))!;
    return this.#run(timers.reduce((best, each) => (dueMsOf(each) < dueMsOf(best) ? each : best)));
  }

  #withoutPolling(own: readonly Candidate[]): readonly Candidate[] {
    const { free = [], counting = [] } = Object.groupBy(own, ({ key }) => this.#loops.restraintOf(key) ?? 'free');
    if (free.length === 0) return counting;
    for (const { key } of counting) this.#parts.logLimit('countingLoop', this.#loops.lineOf(key));
    return free;
  }

  /** Nothing can wake these loops any more. They get further steps, which are no choices, in case one has a state that no probe shows. */
  #confirmLivelock(polling: readonly Candidate[]): Decision {
    const lines = new Set(polling.map(({ key }) => this.#loops.lineOf(key)));
    this.#livelock ??= { lines: [...lines].sort().join(', '), steps: 0 };
    const oldest = polling.reduce((best, each) => (each.operation.serial < best.operation.serial ? each : best));
    if (this.#livelock.steps++ < stepsToConfirmLivelock) return this.#start(oldest, false, polling);
    this.#parts.log.write(['livelock', this.#livelock.lines]);
    return this.#endEndlessRun();
  }

  #endEndlessRun(): Decision {
    this.#parts.onEndless();
    return idle;
  }

  /** The first immediate of the user stands for all that are queued, because they run together. */
  #listCandidates(): readonly Candidate[] {
    const { operations, timers } = this.#parts;
    const immediates = timers.listImmediates();
    const first = immediates.find(({ operation }) => !operation.site.isBackground) ?? immediates[0];
    const keepsRunning = immediates.some((each) => each.keepsRunning);
    return [
      ...operations.ready().map((operation) => candidateOf(operation, operation.held[0]!.kind, true)),
      ...(first === undefined ? [] : [candidateOf(first.operation, 'immediate', keepsRunning, immediates.length)]),
      ...timers.listTimeouts().map((each) => candidateOf(each.operation, 'timer', each.keepsRunning)),
    ];
  }

  /** The work of Node.js itself, such as loading a module, is no choice. Its timers wait until nothing else is left. */
  #runBackground(all: readonly Candidate[]): Decision | undefined {
    const { onUnordered, afterwards } = this.#parts;
    const unordered = all.find(({ operation, kind }) => !operation.site.isBackground && !canBeChosen(kind));
    if (unordered !== undefined) {
      onUnordered(unordered.operation.site.api);
      return afterwards.decide(false);
    }
    const next = all.find(({ operation, kind }) => operation.site.isBackground && kind !== 'timer');
    if (next === undefined) return undefined;
    const overtakesProgram = next.kind !== 'immediate' && all.some(({ operation }) => !operation.site.isBackground);
    if (overtakesProgram) onUnordered('import()');
    return this.#run(next);
  }

  #endStep(own: readonly Candidate[]): void {
    const { accesses, log } = this.#parts;
    const { footprints, joins, values } = accesses.run;
    accesses.endStep();
    const running = this.#running;
    this.#running = undefined;
    if (running === undefined) return void joins.endStep(true);

    const { key, kind, operation } = running.chosen;
    const started = own.filter((each) => !running.others.has(each.key));
    const next = started.length === 1 ? started[0]!.key : undefined;
    const pending = new Set(own.map((each) => each.key));
    this.#loops.addStep(key, `${kind} ${operation.site.key} ${operation.path}`, values.trace, next, pending);
    // What may follow an immediate depends on the phase, and so on the order of all steps.
    const queuesImmediates = own.some((each) => each.kind === 'immediate' && this.#loops.restraintOf(each.key) !== 'idle');
    const isOrdered = running.isOrdered || queuesImmediates;
    // A timer that the continuation has cleared could have fired if another arrival were last.
    const hasCleared = this.#beforeContinuation?.keys.some((each) => !pending.has(each)) === true;
    const join = joins.endStep(isOrdered || hasCleared);
    if (isOrdered) footprints.accessAll();
    const footprint = join === undefined ? footprints.current() : this.#withArrival(join, started);
    if (this.#livelock !== undefined) return;
    log.write(['footprint', isFileEffect(kind) ? { ...footprint, extent: 'files' } : footprint]);
  }

  #withArrival(join: number, started: readonly Candidate[]): Footprint {
    const { footprints } = this.#parts.accesses.run;
    const { own, continuation } = footprints.parts();
    const ofContinuation = started.filter(({ operation }) => operation.serial >= (this.#beforeContinuation?.operations ?? Infinity));
    const parts = continuation && { own, continuation, started: ofContinuation.map(({ name }) => name) };
    return { ...footprints.current(), arrival: { join, ...(parts && { parts }) } };
  }

  #mayPrecedeImmediates({ kind, operation }: Candidate): boolean {
    const phase = this.#phase;
    if (phase === undefined || phase.kind === 'immediate' || kind === 'immediate' || isFileEffect(kind)) return true;
    return kind === phase.kind ? phase.operations.has(operation) : phase.kind === 'timer';
  }

  #choose(candidates: readonly Candidate[]): Candidate {
    const { prefix, avoided } = this.#plan;
    for (const { name } of candidates) if (!this.#pendingSince.has(name)) this.#pendingSince.set(name, this.#count);
    // The order of arrival from the thread pool is a matter of chance.
    const sorted = candidates.toSorted((a, b) => this.#pendingSince.get(a.name)! - this.#pendingSince.get(b.name)! || compare(a, b));
    const allowed = sorted.filter(({ name }) => !avoided.includes(name));
    const planned = sorted.find(({ name }) => name === prefix[this.#count]);
    const chosen = planned ?? allowed.find(({ kind }) => isFileEffect(kind)) ?? allowed[0] ?? sorted[0]!;
    this.#count++;
    const pending = sorted.map(({ name }) => name);
    const { accesses, log } = this.#parts;
    const hasParts = isFileEffect(chosen.kind) && !accesses.isAtomic(chosen.operation);
    const choice = { pending, chosen: chosen.name, owners: accesses.run.footprints.owners };
    log.write(['choice', hasParts ? { ...choice, unsplit: describeCall(chosen.operation) } : choice]);
    return chosen;
  }

  #run({ operation, kind }: Candidate): Decision {
    const { time, timers, steps } = this.#parts;
    const step = nextStepId(operation);
    time.advanceTo(kind === 'timer' ? timers.dueMsOf(step)! : 0);
    if (kind === 'timer') return { kind: 'run', run: () => timers.fire(step) };
    return { kind: 'run', run: kind === 'immediate' ? timers.runImmediates : () => steps.deliver(operation) };
  }
}

function candidateOf(operation: Operation, kind: StepKind, keepsRunning: boolean, count = 1): Candidate {
  const name = `${operation.lineage}#${operation.stepCount}`;
  return { name, operation, kind, keepsRunning, key: `${name} ${count}` };
}

/** The operations of one line come in the order in which they were started. */
function compare({ operation: a }: Candidate, { operation: b }: Candidate): number {
  return a.id.localeCompare(b.id, 'en', { numeric: true });
}
