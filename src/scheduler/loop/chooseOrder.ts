// Runs the pending callbacks in the order that `explore --all` has chosen, and logs each choice with what its step has used.
//
// Any timer and any file operation can be next, because a sleep or the disk may take any time. Only immediates restrict that. They run
// after the poll, so once one is queued, the loop can only finish its current phase, and go from the timers to the poll:
//
//     queued in a timer                other timers that were pending then, then any completions, then the immediates
//     queued in a file's callback      the completions of operations that were pending then, then the immediates

import { type ChoiceName, type ChoicePlan, maxChoices } from '../../model/schedule/choices.ts';
import { canBeChosen, isFileEffect, type StepKind } from '../../model/schedule/stepKinds.ts';
import type { Accesses } from '../accesses/watchAccesses.ts';
import type { LogLimit } from '../limitLog.ts';
import { nextStepId, type Operation } from '../operations.ts';
import type { ThreadLog } from '../threadLog.ts';
import { type Decision, idle, type Order } from './decision.ts';
import type { LoopParts } from './phases.ts';

interface Candidate {
  readonly name: ChoiceName;
  readonly operation: Operation;
  readonly kind: StepKind;
  readonly keepsRunning: boolean;
}

export interface ChoosingParts extends LoopParts {
  readonly accesses: Accesses;
  readonly log: ThreadLog;
  readonly logLimit: LogLimit;
  /** Decides once the program has used something whose order can't be chosen. */
  readonly afterwards: Order;
  readonly onUnordered: (name: string) => void;
  readonly onEndless: () => void;
}

export class ChosenOrder implements Order {
  /** Set when the program has used something whose order can't be chosen. */
  isGivenUp = false;
  readonly #parts: ChoosingParts;
  readonly #plan: ChoicePlan;
  /** By name: the number of the choice at which it was first pending. */
  readonly #pendingSince = new Map<ChoiceName, number>();
  #count = 0;
  #running: Candidate | undefined;
  /** The phase of the last callback, with the operations that were pending at its start. */
  #phase: { readonly kind: StepKind; readonly operations: ReadonlySet<Operation> } | undefined;

  constructor(parts: ChoosingParts, plan: ChoicePlan) {
    this.#parts = parts;
    this.#plan = plan;
    parts.timers.keepPending();
    parts.log.write(['choosing']);
  }

  decide(hasWaited: boolean): Decision {
    if (this.isGivenUp) return this.#parts.afterwards.decide(hasWaited);
    const all = this.#listCandidates();
    const background = this.#runBackground(all);
    if (background !== undefined) return background;

    const own = all.filter(({ operation }) => !operation.site.isBackground);
    const hasImmediates = own.some(({ kind }) => kind === 'immediate');
    this.#endStep(hasImmediates);
    for (const { operation, keepsRunning } of own) if (!keepsRunning) this.#parts.logLimit('unreferenced', operation.site.api);
    if (!own.some(({ keepsRunning }) => keepsRunning)) return idle;
    if (this.#count === maxChoices) this.#parts.onEndless();

    const chosen = this.#choose(hasImmediates ? own.filter((each) => this.#mayPrecedeImmediates(each)) : own);
    if (!isFileEffect(chosen.kind) && (!hasImmediates || chosen.kind !== this.#phase?.kind))
      this.#phase = { kind: chosen.kind, operations: new Set(own.map(({ operation }) => operation)) };
    this.#running = chosen;
    const { footprints, fileOverlaps } = this.#parts.accesses;
    footprints.startStep();
    fileOverlaps.startStep(chosen.operation, chosen.kind);
    if (hasImmediates) footprints.accessAll();
    return this.#run(chosen);
  }

  /** The first immediate of the user stands for all that are queued, because they run together. */
  #listCandidates(): readonly Candidate[] {
    const { operations, timers } = this.#parts;
    const immediates = timers.listImmediates();
    const first = immediates.find(({ operation }) => !operation.site.isBackground) ?? immediates[0];
    const keepsRunning = immediates.some((each) => each.keepsRunning);
    return [
      ...operations.ready().map((operation) => candidateOf(operation, operation.held[0]!.kind, true)),
      ...(first === undefined ? [] : [candidateOf(first.operation, 'immediate', keepsRunning)]),
      ...timers.listTimeouts().map((each) => candidateOf(each.operation, 'timer', each.keepsRunning)),
    ];
  }

  /** The work of Node.js itself, such as loading a module, is no choice. Its timers never fire. */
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

  #endStep(hasImmediates: boolean): void {
    const { accesses, log } = this.#parts;
    if (hasImmediates) accesses.footprints.accessAll();
    const footprint = accesses.endStep();
    if (this.#running === undefined) return;
    const { kind } = this.#running;
    this.#running = undefined;
    log.write(['footprint', isFileEffect(kind) ? { ...footprint, extent: 'files' } : footprint]);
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
    this.#parts.log.write(['choice', { pending, chosen: chosen.name, owners: this.#parts.accesses.footprints.owners }]);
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

function candidateOf(operation: Operation, kind: StepKind, keepsRunning: boolean): Candidate {
  return { name: `${operation.lineage}#${operation.stepCount}`, operation, kind, keepsRunning };
}

/** The operations of one line come in the order in which they were started. */
function compare({ operation: a }: Candidate, { operation: b }: Candidate): number {
  return a.id.localeCompare(b.id, 'en', { numeric: true });
}
