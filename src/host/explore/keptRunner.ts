// The search's side of a process that pauses between runs: the main process of Vitest, or a warm one. `scheduler/warm/pause.ts` is the other side.

import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { clusterOf } from '../../model/contract/cluster.ts';
import { type Pause, pauseFileName, pauseMark, resumeSignal, runnerScript } from '../../model/schedule/keptRunner.ts';
import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import type { OutputListener } from '../launch/captureOutput.ts';
import { hasProcessGroups } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { killLeftovers } from './leftovers.ts';
import { type LimitedCommand, runLimited } from './runLimited.ts';
import type { CommandRequest } from './slots.ts';

type Ending = ScheduledRun['ended'];

/** Each run leaves some memory behind in Vitest. A warm process of the program ends by itself. */
const maxRunsOfVitest = 50;

/** The command must be Vitest or Node.js alone. A script, as of `npm test`, can do more before and after it. */
export function findKeptKind({
  kind,
  command,
  reset,
}: Pick<CommandRequest, 'kind' | 'command' | 'reset'>): 'vitest' | 'program' | undefined {
  // Without groups, nothing would end a paused process if the search is killed.
  if (!hasProcessGroups || reset !== undefined) return undefined;
  const isLauncher = kind === 'command' && ['node', 'npx'].includes(basename(command[0]));
  const program = basename(command[isLauncher ? 1 : 0] ?? '');
  if (program === 'vitest' || program === runnerScript) return 'vitest';
  const isNode = kind === 'program' || basename(command[0]) === 'node';
  return isNode && !program.startsWith('-') && clusterOf(command) === null ? 'program' : undefined;
}

/** Serves one run at a time, and further ones only while it {@link isPaused}. */
export class KeptRunner {
  readonly #logs: string;
  readonly #stop = new AbortController();
  #exit: Promise<Ending> | undefined;
  #pause: Pause | undefined;
  #onOutput: OutputListener | undefined;
  /** For each run of Vitest, the surroundings in which it has paused. Undefined if it has ended in another way. */
  readonly #surroundings: (string | undefined)[] = [];

  constructor(logs: string) {
    this.#logs = logs;
  }

  get isPaused(): boolean {
    return this.#pause !== undefined;
  }

  /**
   * Whether the last run may have been set up in another way than the first one. A package runs only when it is first imported, so
   * the variables that `dotenv/config` sets for the configuration are missing in the second run.
   */
  get isUnlikeFirstRun(): boolean {
    return this.#surroundings.at(-1) !== this.#surroundings[0];
  }

  /** As `runLimited`, but it also resolves when the runner pauses. */
  async run(command: LimitedCommand): Promise<Ending> {
    const timeLimit = Promise.withResolvers<Ending>();
    const timer = command.limitMs === null ? undefined : setTimeout(timeLimit.resolve, command.limitMs, 'timeLimit');
    const paused = this.#readUntilPause(command.onOutput);
    if (this.#pause !== undefined) this.#resume(this.#pause);
    this.#exit ??= this.#start(command);
    try {
      const ended = await Promise.race([this.#exit, paused, timeLimit.promise]);
      this.#surroundings.push(this.#pause?.surroundings);
      const isWornOut = this.#pause?.surroundings !== undefined && this.#surroundings.length === maxRunsOfVitest;
      if (ended === 'timeLimit' || isWornOut) await this.end();
      return ended;
    } finally {
      clearTimeout(timer);
      this.#onOutput = undefined;
    }
  }

  /** Kills all its processes. */
  async end(): Promise<void> {
    this.#stop.abort();
    await Promise.allSettled([this.#exit]);
    this.#pause = undefined;
    killLeftovers(this.#logs);
  }

  #start(command: LimitedCommand): Promise<Ending> {
    const signal = AbortSignal.any([command.signal, this.#stop.signal]);
    const onOutput: OutputListener = (text, stream) => this.#onOutput?.(text, stream);
    return runLimited({ ...command, limitMs: null, signal, onOutput }).finally(() => {
      this.#pause = undefined;
    });
  }

  #resume({ pid }: Pause): void {
    this.#pause = undefined;
    // It throws if the runner has just died, which then ends the run.
    valueOrNull(() => process.kill(pid, resumeSignal));
  }

  /** Passes the output on, and resolves with the exit code of the run when both streams have their mark. */
  #readUntilPause(onOutput: OutputListener): Promise<Ending> {
    const open = new Set(['stdout', 'stderr']);
    return new Promise((resolve) => {
      this.#onOutput = (text, stream) => {
        const pause = text.endsWith(pauseMark) ? this.#readPause() : null;
        if (pause === null) return onOutput(text, stream);
        onOutput(text.slice(0, -pauseMark.length), stream);
        open.delete(stream);
        if (open.size > 0) return;
        this.#pause = pause;
        resolve(pause.code);
      };
    });
  }

  #readPause(): Pause | null {
    return valueOrNull(() => JSON.parse(readFileSync(join(this.#logs, pauseFileName), 'utf8')) as Pause);
  }
}
