// Decides which schedules of a search aim at commands, and at which.
//
// The log of a run has only tables. That is enough for the first few aims. If many are left after them, a trace tells which of their
// commands use the same rows. After the first ten, every third schedule is aimed, so that other kinds of races get their share.
// Those of the first ten that have missed their rival get a second try in between.

import type { Run, Runner } from '../run.ts';
import { aimCommands, type CommandAim, findSwappedAims, hasMissed } from './aimCommands.ts';

/** After this many pairs, a search with many candidates pays for one traced run that shows which commands share a row. */
const aimsByTable = 3;
const aimsInSequence = 10;
const laterInterval = 3;
/** The search tries to repeat a failure with at most this many pairs of commands, because each takes runs of its own. */
const maxSuspects = 4;

export class CommandAims {
  readonly #baseline: Run;
  readonly #tried: CommandAim[] = [];
  readonly #missed: CommandAim[] = [];
  #untried: CommandAim[];
  #schedules = 0;
  #knowsRows = false;

  constructor(baseline: Run) {
    this.#baseline = baseline;
    this.#untried = [...aimCommands(baseline)];
  }

  /** Call it once for each schedule. */
  next(): CommandAim | undefined {
    const isAimed = ++this.#schedules <= aimsInSequence || this.#schedules % laterInterval === 0;
    if (!isAimed) return (this.#schedules + 1) % laterInterval === 0 ? this.#missed.shift() : undefined;
    const aim = this.#untried.shift();
    if (aim !== undefined) this.#tried.push(aim);
    return aim;
  }

  noteRun(aim: CommandAim, run: Run): void {
    if (this.#schedules <= aimsInSequence && hasMissed(aim, run)) this.#missed.push(aim);
  }

  /** Does nothing until that is worth a traced run. */
  async sortByRows(runner: Runner): Promise<void> {
    const fitInSequence = this.#tried.length + this.#untried.length <= aimsInSequence;
    if (this.#tried.length >= aimsByTable && !fitInSequence) await this.#learnRows(runner);
  }

  async #learnRows(runner: Runner): Promise<void> {
    if (this.#knowsRows) return;
    this.#knowsRows = true;
    const aims = aimCommands(this.#baseline, await runner.findRowConflicts?.(this.#baseline));
    const tried = new Set(this.#tried.map(identify));
    // The others come last, because a write can also move a row into the result of a read.
    const all = new Map([...aims, ...this.#untried].map((aim) => [identify(aim), aim]));
    this.#untried = [...all.values()].filter((aim) => !tried.has(identify(aim)));
  }

  /** The aims that may repeat what another schedule has found. One that was tried can have missed, because its rival was slow. */
  async suspectsFor(changed: Run, runner: Runner): Promise<readonly CommandAim[]> {
    const findSuspects = (): readonly CommandAim[] => findSwappedAims([...this.#untried, ...this.#tried], this.#baseline, changed);
    if (findSuspects().length > maxSuspects) await this.#learnRows(runner);
    return findSuspects().slice(0, maxSuspects);
  }
}

function identify(aim: CommandAim): string {
  return JSON.stringify('delay' in aim ? aim.delay : aim);
}
