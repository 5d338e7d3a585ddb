// Decides which schedules of a search aim at commands, and at which.
//
// The log of a run has only tables. That is enough for the first few aims. If many are left after them, a trace tells which of their
// commands use the same rows. After the first ten, every third schedule is aimed, so that other kinds of races get their share.

import type { Run, Runner } from '../run.ts';
import { aimCommands, type CommandAim, findSwappedAims } from './aimCommands.ts';

const aimsByTable = 3;
const aimsInSequence = 10;
const laterInterval = 3;
const maxSuspects = 4;

export class CommandAims {
  readonly #baseline: Run;
  readonly #tried: CommandAim[] = [];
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
    const aim = isAimed ? this.#untried.shift() : undefined;
    if (aim !== undefined) this.#tried.push(aim);
    return aim;
  }

  /** Does nothing until that is worth a traced run. */
  async sortByRows(runner: Runner): Promise<void> {
    const fitInSequence = this.#tried.length + this.#untried.length <= aimsInSequence;
    if (this.#knowsRows || this.#tried.length < aimsByTable || fitInSequence) return;
    this.#knowsRows = true;
    const aims = aimCommands(this.#baseline, await runner.findRowConflicts?.(this.#baseline));
    const tried = new Set(this.#tried.map(identify));
    // The others come last, because a write can also move a row into the result of a read.
    const all = new Map([...aims, ...this.#untried].map((aim) => [identify(aim), aim]));
    this.#untried = [...all.values()].filter((aim) => !tried.has(identify(aim)));
  }

  /** The aims that may repeat what another schedule has found. One that was tried can have missed, because its rival was slow. */
  suspectsFor(changed: Run): readonly CommandAim[] {
    return findSwappedAims([...this.#untried, ...this.#tried], this.#baseline, changed).slice(0, maxSuspects);
  }
}

function identify(aim: CommandAim): string {
  return JSON.stringify('delay' in aim ? aim.delay : aim);
}
