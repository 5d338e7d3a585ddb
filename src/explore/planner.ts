// Decides which plan each run of a search gets: a slow line, an aim at commands or at a step, or the strategy of a new seed.

import type { Plan } from '../model/schedule/contract.ts';
import { type CommandAim, planOfAim } from './commands/aimCommands.ts';
import { CommandAims } from './commands/commandAims.ts';
import { aimTicks } from './newSecond.ts';
import type { Run } from './run.ts';
import { type Delay, planOf } from './shrink.ts';
import { planSlowLines } from './slowLines.ts';
import { aimDelays, planFor } from './strategies.ts';

interface PlannedRun {
  readonly seed: number;
  readonly plan: Plan;
  readonly commandAim: CommandAim | undefined;
}

/** A command that fails in this many runs, and with each of its lines slow, is not flaky. */
const usualRunsWithoutPass = 24;
/** The slow lines come after this many runs, because the result of a single delay is easier to explain. */
const runsBeforeSlowLines = 6;

export class Planner {
  readonly commandAims: CommandAims;
  /** The next one first. */
  readonly aims: Delay[];
  readonly maxRunsWithoutPass: number;
  readonly #slowLines: Plan[];
  readonly #firstSeed: number;
  #seedCount = 0;

  constructor(baseline: Run, firstSeed: number) {
    const hasPassed = baseline.failure === null;
    this.aims = [...aimDelays(baseline), ...(hasPassed ? aimTicks(baseline.schedule) : [])];
    this.commandAims = new CommandAims(baseline);
    this.#slowLines = hasPassed ? [] : planSlowLines(baseline.schedule);
    this.maxRunsWithoutPass = usualRunsWithoutPass + this.#slowLines.length;
    this.#firstSeed = firstSeed;
  }

  /** `started`: the number of runs before this one. */
  next(started: number, baseline: Run): PlannedRun {
    const seed = this.#firstSeed;
    const slowLine = started >= runsBeforeSlowLines ? this.#slowLines.shift() : undefined;
    if (slowLine !== undefined) return { seed, plan: slowLine, commandAim: undefined };

    const commandAim = this.commandAims.next();
    if (commandAim !== undefined) return { seed, plan: planOfAim(seed, commandAim), commandAim };

    const aim = started % 2 === 1 ? this.aims.shift() : undefined;
    if (aim !== undefined) return { seed, plan: planOf(seed, [aim]), commandAim };

    const newSeed = seed + ++this.#seedCount;
    return { seed: newSeed, plan: planFor(newSeed, baseline.schedule), commandAim };
  }
}
