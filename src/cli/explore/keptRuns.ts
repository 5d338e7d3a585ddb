// Runs schedules with a kept test runner, and lets a failure count only once it has replayed in a fresh one.

import { classifyRun } from '../../explore/run.ts';
import type { ScheduledCommand } from '../../host/explore/scheduledCommand.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Plan } from '../../model/schedule/contract.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';

type Command = Pick<ScheduledCommand, 'run' | 'runKeepingRunner' | 'replay'>;

export class KeptRuns {
  readonly #command: Command;
  readonly #usualErrors: () => readonly string[];
  /** By the signature of a failure: whether a fresh runner has repeated it. */
  readonly #confirmations = new Map<string, Promise<boolean>>();
  #hasDroppedFailure = false;

  constructor(command: Command, usualErrors: () => readonly string[]) {
    this.#command = command;
    this.#usualErrors = usualErrors;
  }

  /** The cause of a dropped failure may be chance, and not the runner. */
  get doubts(): readonly TranslatableText[] {
    if (!this.#hasDroppedFailure) return [];
    return [translatableText('A run has failed in a reused Vitest process, but not in a new one, so that failure was not counted.')];
  }

  /** After a failure that a fresh runner has not repeated, each run gets a fresh one. */
  async run(plan: Plan, usesSourceMaps: boolean): Promise<ScheduledRun> {
    if (this.#hasDroppedFailure) return this.#command.run(plan, usesSourceMaps);
    const run = await this.#command.runKeepingRunner(plan, usesSourceMaps);
    if (!run.hasKeptRunner || (await this.#counts(run))) return run;

    this.#hasDroppedFailure = true;
    return this.#command.run(plan, usesSourceMaps);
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
