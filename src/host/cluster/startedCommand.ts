// One command of a cluster: runs it in the system's shell, passes on its output line by line, and ends or restarts it.

import { type ChildProcess, spawn } from 'node:child_process';
import { describeSystemError } from '../errors.ts';
import { afterDraining, captureOutput, type OutputListener } from '../launch/captureOutput.ts';
import type { Ending } from '../system/endings.ts';
import { splitVariables, withVariables } from '../system/environment.ts';
import { GracePeriod, graceMs } from '../system/gracePeriod.ts';
import { guardGroup } from '../system/guards.ts';
import { hasProcessGroups } from '../system/processes.ts';
import { endTree, hasEnded } from '../system/processTree.ts';
import type { ClusterOutput } from './clusterOutput.ts';

export interface CommandPlace {
  /** That of the run. */
  readonly folder: string;
  readonly cwd: string;
}

export interface CommandListener extends Pick<ClusterOutput, 'backlog'> {
  onLines(lines: readonly string[], stream: 'stdout' | 'stderr'): void;
  /** `isRequested`: the launcher has ended it. */
  onEnd(ended: Ending, isRequested: boolean): void;
}

/** A longer line is passed on in parts. */
const maxLineLength = 1 << 16;
/** That of a shell for a command that it can't start. */
const notStartedCode = 127;

export class StartedCommand {
  readonly #spawn: () => ChildProcess;
  readonly #folder: string;
  readonly #listener: CommandListener;
  /** Null while it does not run. */
  #child: ChildProcess | null = null;
  #ended: Promise<void> = Promise.resolve();
  /** Null until it is asked to end. */
  #grace: GracePeriod | null = null;

  constructor(
    line: string,
    { folder, cwd }: CommandPlace,
    environmentOf: (restarts: number) => NodeJS.ProcessEnv,
    listener: CommandListener,
  ) {
    const [command, variables] = splitVariables(line);
    let restarts = 0;
    // In a group of its own, it can be killed together with what it has started.
    this.#spawn = () =>
      spawn(command, {
        shell: true,
        cwd,
        env: withVariables(environmentOf(restarts++), variables),
        stdio: ['ignore', 'pipe', 'pipe'],
        detached: hasProcessGroups,
        windowsHide: true,
      });
    this.#folder = folder;
    this.#listener = listener;
  }

  /** Null while it does not run. */
  get pid(): number | null {
    return this.#child?.pid ?? null;
  }

  start(): void {
    const child = this.#spawn();
    [this.#child, this.#grace] = [child, null];
    const release = guardGroup(child.pid, graceMs);
    const rests = { stdout: '', stderr: '' };
    const onOutput: OutputListener = (text, stream) => {
      const lines = (rests[stream] + text).split(/\r?\n/);
      rests[stream] = lines.at(-1)!.length > maxLineLength ? '' : lines.pop()!;
      this.#listener.onLines(lines, stream);
      // The command waits for a slow reader. After its end, its pipes are only open for a short time.
      const backlog = hasEnded(child) ? null : this.#listener.backlog(stream);
      if (backlog === null) return;
      child[stream]?.pause();
      void backlog.then(() => child[stream]?.resume());
    };
    // A signal ends the shell at once, and the program that it has started still has its time.
    const output = captureOutput(child, onOutput, (close) => (this.#grace === null ? afterDraining(close) : this.#grace.whenOver(close)));
    child.on('error', (error) => this.#listener.onLines([`cannot be started: ${describeSystemError(error)}`], 'stderr'));
    this.#ended = output.then(async () => {
      for (const stream of ['stdout', 'stderr'] as const) if (rests[stream] !== '') this.#listener.onLines([rests[stream]], stream);
      // What it has left in the background would keep its ports, and no Ctrl+C would reach it.
      await endTree(child, 'SIGTERM');
      release();
      this.#child = null;
      this.#listener.onEnd(
        { code: child.pid === undefined ? notStartedCode : child.exitCode, signal: child.signalCode },
        this.#grace !== null,
      );
    });
  }

  /** Resolves when it has ended. It is killed if it outlasts the grace period. */
  async end(signal: NodeJS.Signals): Promise<void> {
    const child = this.#child;
    if (child === null) return;
    this.#grace ??= new GracePeriod(this.#folder);
    const cancel = this.#grace.whenOver(() => void endTree(child, 'SIGKILL'));
    await Promise.all([endTree(child, signal), this.#ended]);
    cancel();
  }
}
