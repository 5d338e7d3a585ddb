// Runs a command with a time limit, and ends all its processes afterwards.

import type { ScheduledRun } from '../../model/schedule/schedule.ts';
import { captureOutput, type OutputListener } from '../launch/captureOutput.ts';
import type { CommandLine } from '../launch/startProgram.ts';
import { startCommand } from '../system/commands.ts';
import { endTree } from '../system/processTree.ts';

export interface LimitedCommand {
  readonly line: CommandLine;
  /** Whether the file of `line` is a line for the shell of the system. */
  readonly shell?: boolean;
  readonly cwd: string;
  /** Null for no limit. */
  readonly limitMs: number | null;
  readonly signal: AbortSignal;
  readonly onOutput: OutputListener;
}

/** Resolves with how it ended. @throws HostError COMMAND_NOT_FOUND; the reason of `signal` */
export async function runLimited({
  line: [file, args, env],
  shell = false,
  cwd,
  limitMs,
  signal,
  onOutput,
}: LimitedCommand): Promise<ScheduledRun['ended']> {
  signal.throwIfAborted();
  // In a process group of its own, which also contains the processes whose parent has ended.
  const { child, started } = startCommand(file, args, { cwd, env, shell, isCaptured: true, hasOwnGroup: true });
  let isTimedOut = false;
  const stop = (): void => void endTree(child, 'SIGKILL');
  const onLimit = (): void => {
    isTimedOut = true;
    stop();
  };
  const timer = limitMs === null ? undefined : setTimeout(onLimit, limitMs);
  signal.addEventListener('abort', stop);
  const output = captureOutput(child, onOutput);
  try {
    const ended = await new Promise<ScheduledRun['ended']>((resolve, reject) => {
      child.once('exit', (code, killedBy) => resolve(isTimedOut ? 'timeLimit' : (code ?? killedBy!)));
      started.catch(reject);
    });
    stop();
    await output;
    signal.throwIfAborted();
    return ended;
  } finally {
    clearTimeout(timer);
    signal.removeEventListener('abort', stop);
  }
}
