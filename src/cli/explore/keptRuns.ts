// Runs the schedules of a search with delays in a kept test runner or a warm process, as long as their failures are confirmed.

import { hasDiverged } from '../../explore/divergence.ts';
import type { CommandRun, ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import type { Plan } from '../../model/schedule/contract.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import type { Schedule, ScheduledRun } from '../../model/schedule/schedule.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { Confirmations } from './confirmations.ts';

type Command = Pick<ScheduledCommand, 'run' | 'runKeepingRunner' | 'replay' | 'keptKind' | 'servers'>;

/** A shorter search would not win back the start of a warm process. */
const minWarmRuns = 8;

export class KeptRuns {
  readonly #command: Command;
  readonly #confirmations: Confirmations;
  readonly #replayed = new WeakSet<Schedule>();
  readonly #isShort: boolean;
  #runs = 0;
  #mayKeep = true;

  constructor(command: Command, usualErrors: () => readonly string[], maxRuns: number | null = null) {
    this.#isShort = command.keptKind === 'program' && maxRuns !== null && maxRuns < minWarmRuns;
    this.#command = command;
    this.#confirmations = new Confirmations(usualErrors);
  }

  /** The cause of a dropped failure may be chance, and not the runner. */
  get doubts(): readonly TranslatableText[] {
    if (!this.#confirmations.hasDroppedFailure) return [];
    return [translatableText('A run failed in a reused Vitest process, but not in a new one, so that failure was not counted.')];
  }

  /** Why the program's process was not kept. */
  get obstacle(): Obstacle | undefined {
    return this.#confirmations.obstacle;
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
    if (run.isWarm || run.obstacle) this.#confirmations.note(run);
    const isTrusted = run.isWarm ? run.ended === 0 : !run.hasKeptRunner;
    if (isTrusted) return run;
    const repeat = async (): Promise<ScheduledRun> => {
      const replayed = await this.#command.replay(run.schedule);
      return hasDiverged(run, replayed) ? start(false) : replayed;
    };
    const confirmed = run.isUnlikeFresh ? null : await this.#confirmations.confirm(run, repeat);
    if (confirmed !== null) return confirmed;

    this.#mayKeep = false;
    return start(false);
  }
}
