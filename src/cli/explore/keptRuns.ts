// Runs schedules with a kept test runner or a warm process, and lets a failure count only once it has replayed in a fresh one.

import { classifyRun } from '../../explore/run.ts';
import type { CommandRun, ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Plan } from '../../model/schedule/contract.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import type { Schedule, ScheduledRun } from '../../model/schedule/schedule.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { WarmRuns } from './warmRuns.ts';

type Command = Pick<ScheduledCommand, 'run' | 'runKeepingRunner' | 'replay' | 'keptKind' | 'servers'>;

/** A shorter search would not win back the start of a warm process. */
const minWarmRuns = 8;

export class KeptRuns {
  readonly #command: Command;
  readonly #usualErrors: () => readonly string[];
  /** By the signature of a failure: whether a fresh runner has repeated it. */
  readonly #confirmations = new Map<string, Promise<boolean>>();
  readonly #replayed = new WeakSet<Schedule>();
  readonly #warm = new WarmRuns();
  readonly #isShort: boolean;
  #runs = 0;
  #mayKeep = true;
  #hasDroppedFailure = false;

  constructor(command: Command, usualErrors: () => readonly string[], maxRuns: number | null = null) {
    this.#isShort = command.keptKind === 'program' && maxRuns !== null && maxRuns < minWarmRuns;
    this.#command = command;
    this.#usualErrors = usualErrors;
  }

  /** The cause of a dropped failure may be chance, and not the runner. */
  get doubts(): readonly TranslatableText[] {
    if (!this.#hasDroppedFailure) return [];
    return [translatableText('A run failed in a reused Vitest process, but not in a new one, so that failure was not counted.')];
  }

  /** Why the program's process was not kept. */
  get obstacle(): Obstacle | undefined {
    return this.#warm.obstacle;
  }

  run(plan: Plan, usesSourceMaps: boolean): Promise<ScheduledRun> {
    // A connection would end the warm process at once, and confirming that run would repeat its writes.
    const usesServer = this.#command.keptKind === 'program' && this.#command.servers.all.length > 0;
    if (usesServer || (++this.#runs < minWarmRuns && this.#isShort)) return this.#command.run(plan, usesSourceMaps);
    return this.#preferKept((isKept) => this.#command[isKept ? 'runKeepingRunner' : 'run'](plan, usesSourceMaps));
  }

  /** The first replay of a schedule has a fresh runner, as the user's will. Further ones only rule out chance. */
  replay(schedule: Schedule, usesSourceMaps: boolean): Promise<ScheduledRun> {
    if (this.#replayed.has(schedule))
      return this.#preferKept((keepsRunner) => this.#command.replay(schedule, { keepsRunner, usesSourceMaps }));
    this.#replayed.add(schedule);
    return this.#command.replay(schedule, { usesSourceMaps });
  }

  /** A run that does not count is repeated, and from then on each run gets a fresh runner. */
  async #preferKept(start: (keepsRunner: boolean) => Promise<CommandRun>): Promise<ScheduledRun> {
    const run = await start(this.#mayKeep && this.obstacle === undefined);
    if (run.isWarm || run.obstacle) this.#warm.note(run);
    if (run.isWarm && run.ended !== 0) return (await this.#warm.confirm(run, () => this.#command.replay(run.schedule))) ?? start(false);
    if (!run.hasKeptRunner) return run;
    if (!run.isUnlikeFresh) {
      if (await this.#counts(run)) return run;
      this.#hasDroppedFailure = true;
    }

    this.#mayKeep = false;
    return start(false);
  }

  async #counts(run: ScheduledRun): Promise<boolean> {
    const signature = this.#signatureOf(run);
    if (signature === undefined) return true;
    return entryOf(this.#confirmations, signature, async () => this.#signatureOf(await this.#command.replay(run.schedule)) === signature);
  }

  #signatureOf(run: ScheduledRun): string | undefined {
    return classifyRun(run, this.#usualErrors()).failure?.signature;
  }
}
