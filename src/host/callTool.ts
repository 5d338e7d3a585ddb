// Calls a tool for coding agents in a new process, so that it can be canceled, and a large trace can't block or crash the caller.

import { once } from 'node:events';
import type { Readable } from 'node:stream';
import { describeSystemError } from './errors.ts';
import { startCommandLine } from './system/commandLineProcess.ts';

export interface ToolLaunch {
  readonly node: string;
  /** Path of the built command line. */
  readonly commandLine: string;
  /** Options of `trace-concurrency tool`. */
  readonly options: readonly string[];
  readonly cwd: string;
  /** In addition to the variables of this process. */
  readonly environment: Readonly<Record<string, string>>;
}

export interface ToolResult {
  readonly text: string;
  readonly isError: boolean;
}

const maxErrorLength = 1000;

/** Never rejects. A recorded program is stopped when `signal` aborts or this process ends. */
export async function callTool(launch: ToolLaunch, name: string, input: unknown, signal: AbortSignal): Promise<ToolResult> {
  try {
    signal.throwIfAborted();
    const args = [launch.commandLine, 'tool', ...launch.options, name, JSON.stringify(input)];
    const { child, cut, end } = startCommandLine(launch.node, args, launch.cwd, launch.environment);
    signal.addEventListener('abort', end);
    const [answer, error, [code, killedBy]] = await Promise.all([readText(child.stdout!), readText(child.stderr!), once(child, 'exit')]);
    cut();
    if (code === 0) return { text: answer.trimEnd(), isError: false };
    return {
      text: error.trim().slice(-maxErrorLength) || `The command line of Trace Concurrency ended with ${killedBy ?? code}.`,
      isError: true,
    };
  } catch (error) {
    return { text: `Trace Concurrency could not start its command line for this tool call: ${describeSystemError(error)}`, isError: true };
  }
}

async function readText(stream: Readable): Promise<string> {
  return (await stream.setEncoding('utf8').toArray()).join('');
}
