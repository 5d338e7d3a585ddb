// Records the callbacks that a call has skipped or repeated, and the flags that it has left set: see transform/duties.

import { type ExitKind, exitKinds } from '../../../model/kinds/exitKinds.ts';
import type { FactProbe } from '../../../model/source/factProbes.ts';
import { refuse } from '../../base/refusals.ts';
import { SiteBudgets } from '../../base/siteBudgets.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { UserStacks } from '../../resources/userStacks.ts';
import { LeftFlags } from './leftFlags.ts';

/** For each site. A countdown such as `if (--pending) return` leaves without its callback in nearly each call. */
const maxRecordsPerSecond = 500;
const reservedRecords = 50_000;
const maxRepeatsPerSite = 20;
/** Further tests are recorded when their number has doubled. */
const exactTests = 32;

export class Duties {
  readonly #recorder: Recorder;
  readonly #stacks: UserStacks;
  #budgets: SiteBudgets | undefined;
  readonly #repeats: Record<number, number> = Object.create(null);
  /** By the name of a flag: the offset of the statement that has last changed it. */
  readonly #lastChanges: Record<number, unknown> = Object.create(null);
  /** By the name of a flag, which is the site of its first statement in the file. */
  readonly #flags: Record<number, LeftFlags | undefined> = Object.create(null);
  #lastId = 0;

  constructor(recorder: Recorder, stacks: UserStacks) {
    this.#recorder = recorder;
    this.#stacks = stacks;
  }

  probe(site: number, kind: FactProbe, operands: unknown[]): void {
    if (kind === 'callbackSkipped') this.#skipped(site, operands);
    else if (kind === 'callbackCalled') this.#recorder.observe(kind, 0, { call: operands[0] as number });
    else if (kind === 'callbackRepeated') this.#repeated(site, operands[0] as number);
    else if (kind === 'flagLeft') this.#left(site, operands);
    else {
      if (kind === 'flagChanged') this.#lastChanges[operands[0] as number] = operands[3];
      this.#used(site, kind === 'flagTested', operands);
    }
  }

  /** `[call, exit, error, owner, callback, isExpected]`. Sets `call`, if the call has no id yet. */
  #skipped(site: number, operands: unknown[]): void {
    if (typeof operands[4] !== 'function' || !this.#mayRecord(site)) return;
    const call = (operands[0] as number) || ++this.#lastId;
    operands[0] = call;
    this.#recorder.observe('callbackSkipped', site, { call, ...this.#exitOf(operands), isExpected: operands[5] === 1 });
  }

  #repeated(site: number, earlier: number): void {
    this.#repeats[site] = (this.#repeats[site] ?? 0) + 1;
    if (this.#repeats[site] <= maxRepeatsPerSite)
      this.#recorder.observe('callbackRepeated', site, { earlierSource: earlier < 0 ? -earlier : earlier, hadError: earlier < 0 });
    else refuse('repeats');
  }

  /** `[name, exit, error, set, owner, key, isCounter, offset]`. `offset`: of the statement that has set a word; otherwise −1. */
  #left(site: number, operands: readonly unknown[]): void {
    const { 0: name, 4: owner, 5: key, 6: isCounter, 7: offset } = operands;
    // Another function has moved the state on.
    if (offset !== -1 && (this.#lastChanges[name as number] ?? offset) !== offset) return;
    if (!this.#mayRecord(site)) return;
    this.#flags[name as number] ??= new LeftFlags();
    const flags = this.#flags[name as number]!;
    const flag = flags.get(owner, key) ?? flags.add(owner, key, { id: ++this.#lastId, isCounter: isCounter === 1, tests: 0 });
    if (flag !== undefined) this.#recorder.observe('flagLeft', site, { flag: flag.id, ...this.#exitOf(operands) });
  }

  /** `[name, owner, key, offset]` */
  #used(site: number, isTest: boolean, { 0: name, 1: owner, 2: key }: readonly unknown[]): void {
    const flags = this.#flags[name as number];
    const flag = flags?.get(owner, key);
    if (flag === undefined) return;
    if (isTest) {
      const count = ++flag.tests;
      const isDue = count <= exactTests || (count & (count - 1)) === 0;
      if (isDue && this.#mayRecord(site)) this.#recorder.observe('flagTested', site, { flag: flag.id, count });
      return;
    }
    flag.tests = 0;
    this.#recorder.observe('flagChanged', site, { flag: flag.id });
    // Other calls count up and down, but the share of the one that left stays.
    if (!flag.isCounter || !this.#mayRecord(site)) flags!.delete(owner, key);
  }

  #mayRecord(site: number): boolean {
    this.#budgets ??= new SiteBudgets(this.#recorder.clock, maxRecordsPerSecond, 'callbacks', reservedRecords);
    return this.#budgets.take(site);
  }

  /** The error is in a list if it was caught, since anything can be thrown. */
  #exitOf({ 1: code, 2: thrown, 3: owner }: readonly unknown[]): { exit: ExitKind; errorSource: number; ownerSource: number } {
    const exit = exitKinds[code as number]!;
    const error = (thrown as readonly unknown[] | undefined)?.[0];
    const place = this.#recorder.withoutRecording(() => this.#stacks.places?.find(error, false, 1)[0]);
    return {
      exit: thrown !== undefined && exit !== 'throw' ? 'caught' : exit,
      errorSource: place === undefined ? 0 : this.#stacks.sites.siteOf(place),
      ownerSource: owner as number,
    };
  }
}
