// Finds the loops that poll, so that they wait instead of having endless orders.
//
// A **chain** is a sequence of steps of which each makes exactly one callback pending. A **pass** is a part of it that repeats: its probes
// show the same lines as in the pass before.
//
//     while (isBusy) await sleep(1);                  idle: the same values too, and only objects of these passes have changed
//     while (isBusy) { tries++; await sleep(1); }     counting: only the values of its conditions are the same
//     for (let i = 0; i < 9; i++) await sleep(1);     neither
//
// A further idle pass would change nothing, so its callback is not pending until another step has changed what the pass has read.

import { haveOverlap, type Location, maxCountedPasses, wholeOwner } from '../../model/schedule/choices.ts';
import type { Change, Footprints } from '../accesses/footprints.ts';
import { areAlike, lineOfLoop, type StepTrace, type TraceEntry } from '../accesses/stepTrace.ts';

interface Link {
  readonly step: number;
  /** The kind and the site of its callback, and its file. */
  readonly source: string;
  readonly trace: StepTrace;
  readonly reads: readonly Location[];
  readonly changes: readonly Change[];
  readonly isListed: boolean;
  /** The last step of its chain before another one has changed what it has read, and the same without the passes of other loops. */
  staleAfter: number;
  overtakenAfter: number;
}

interface Loop {
  readonly kind: 'idle' | 'counting';
  /** The number of steps in a pass. */
  readonly period: number;
}

interface Chain {
  readonly links: readonly Link[];
  readonly loop: Loop | undefined;
}

/** Reading a whole file takes eight steps. */
const maxPeriod = 24;

export class PollingLoops {
  readonly #footprints: Footprints;
  /** By the key of the callback that continues it. */
  readonly #chains = new Map<string, Chain>();

  constructor(footprints: Footprints) {
    this.#footprints = footprints;
  }

  /** `idle`: the callback must wait. `counting`: it has had its passes, and runs only if nothing else can. */
  restraintOf(key: string): Loop['kind'] | undefined {
    const { links, loop } = this.#chains.get(key) ?? {};
    if (links === undefined || loop === undefined) return undefined;
    const passStart = links.at(-loop.period)!.step;
    const compared = links.slice(-2 * loop.period);
    if (loop.kind === 'idle') return compared.every(({ staleAfter }) => staleAfter < passStart) ? 'idle' : undefined;
    const passes = Array.from({ length: maxCountedPasses - 1 }, (_, at) => links.slice(0, links.length - at * loop.period));
    const hasHadPasses = passes.every((earlier) => this.#classify(earlier, loop.period) !== undefined);
    return hasHadPasses && compared.every(({ overtakenAfter }) => overtakenAfter < passStart) ? 'counting' : undefined;
  }

  /** Such as `lock.js:4`. Only for a callback that has a restraint. */
  lineOf(key: string): string {
    const { links, loop } = this.#chains.get(key)!;
    return lineOfLoop(links.slice(-loop!.period).flatMap(({ trace }) => trace.entries));
  }

  /** To be called at the end of the step of the callback `key`. `next`: the only callback that it has made pending, if there is one. */
  addStep(key: string, source: string, trace: StepTrace, next: string | undefined, pending: ReadonlySet<string>): void {
    const footprints = this.#footprints;
    const before = this.#chains.get(key);
    for (const each of this.#chains.keys()) if (!pending.has(each)) this.#chains.delete(each);
    const { reads, writes, extent } = footprints.current();
    const uses = { reads, changes: footprints.changes, isListed: extent === 'listed' };
    // A pass also depends on what it overwrites, because the same write can be a change later.
    const link = { step: footprints.step, source, trace, ...uses, reads: [...reads, ...writes], staleAfter: 0, overtakenAfter: 0 };
    const links = [...(before?.links.slice(-maxCountedPasses * maxPeriod) ?? []), link];
    const loop = next === undefined ? undefined : this.#findLoop(links);

    // Whichever step wakes a loop decides when its next pass can run, so the wakers conflict with each other and with that pass.
    const awaited = before?.loop?.kind === 'idle' ? before.links.slice(-2 * before.loop.period).flatMap((each) => each.reads) : [];
    const woken = [...this.#chains].filter(([, chain]) => markStale(chain, link, loop === undefined) && chain.loop?.kind === 'idle');
    footprints.addOwnUses(
      awaited,
      woken.map(([each]) => `waking ${each}` as const),
    );
    if (next !== undefined) this.#chains.set(next, { links, loop });
  }

  #findLoop(links: readonly Link[]): Loop | undefined {
    for (let period = 1; period <= maxPeriod; period++) {
      const kind = this.#classify(links, period);
      if (kind !== undefined) return { kind, period };
    }
    return undefined;
  }

  /** Compares the last `period` steps with those before them. */
  #classify(links: readonly Link[], period: number): Loop['kind'] | undefined {
    if (links.length < 2 * period) return undefined;
    const previous = links.slice(-2 * period, -period);
    const last = links.slice(-period);
    if (!last.every((link, at) => haveSameLines(link, previous[at]!))) return undefined;
    const ownSteps = new Set([...previous, ...last].map(({ step }) => step));
    const hasProgress = last.some(({ trace }) => trace.progressOn.some((step) => !ownSteps.has(step)));
    const entries = last.flatMap(({ trace }) => trace.entries);
    if (hasProgress || entries.length === 0) return undefined;

    const earlier = previous.flatMap(({ trace }) => trace.entries);
    const isOwn = (object: object): boolean => ownSteps.has(this.#footprints.birthOf(object));
    const differing = entries.filter(({ value }, at) => !areAlike(value, earlier[at]!.value, isOwn));
    if (differing.some(({ isTested }) => isTested) || this.#changesTestedObject(last, entries, ownSteps)) return undefined;
    const changesNothing = last.every(({ changes, isListed }) => isListed && changes.every(({ bornAt }) => ownSteps.has(bornAt)));
    return changesNothing && differing.length === 0 ? 'idle' : 'counting';
  }

  /** As `while (list.pop())` does, whose values can be equal too. */
  #changesTestedObject(pass: readonly Link[], entries: readonly TraceEntry[], ownSteps: ReadonlySet<number>): boolean {
    const changes = pass
      .flatMap(({ changes }) => changes)
      .filter(({ location, bornAt }) => location[1] === wholeOwner && !ownSteps.has(bornAt));
    const isChanged = (value: unknown): boolean => changes.some(({ location }) => location[0] === this.#footprints.findNumber(value));
    return entries.some(({ isTested, value }) => isTested && isChanged(value));
  }
}

function haveSameLines(one: Link, other: Link): boolean {
  const { entries } = other.trace;
  const isSame = ({ within, spot }: TraceEntry, at: number): boolean => within === entries[at]!.within && spot === entries[at]!.spot;
  return one.source === other.source && one.trace.entries.length === entries.length && one.trace.entries.every(isSame);
}

/** Returns whether `writer` has changed what the last two passes of the chain have read. */
function markStale({ links, loop }: Chain, writer: Link, isProgress: boolean): boolean {
  const changed = writer.changes.map(({ location }) => location);
  const stale = links.filter(({ reads, isListed }) => !writer.isListed || !isListed || haveOverlap(reads, changed));
  for (const link of stale) {
    link.staleAfter = links.at(-1)!.step;
    if (isProgress) link.overtakenAfter = link.staleAfter;
  }
  return loop !== undefined && links.slice(-2 * loop.period).some((link) => stale.includes(link));
}
