// Runs the user's npm without a terminal, and explains why it has failed.

import { type ChildProcess, spawn } from 'node:child_process';
import { describeSystemError } from '../errors.ts';

/** Part of an error report that npm prints. */
const maxReasonLength = 300;
const networkErrors = /\b(?:ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ECONNRESET|ETIMEDOUT|ENETUNREACH)\b/;

export interface NpmRequest {
  readonly cwd: string;
  readonly environment: NodeJS.ProcessEnv;
  /** Ends npm and its child processes. */
  readonly signal: AbortSignal;
  /** Called with each line that npm prints. */
  readonly onOutput?: (line: string) => void;
}

/** Resolves to null, or to the reason of the failure. @param args - must not need quotes in a shell */
export async function runNpm(args: readonly string[], { cwd, environment, signal, onOutput }: NpmRequest): Promise<string | null> {
  const output: string[] = [];
  // npm is a batch file on Windows, which only a shell can start. Separate arguments are deprecated for a shell.
  const shell = process.platform === 'win32';
  const npm = spawn(shell ? ['npm', ...args].join(' ') : 'npm', shell ? [] : args, {
    cwd,
    env: environment,
    shell,
    detached: !shell,
    stdio: ['ignore', 'pipe', 'pipe'],
    windowsHide: true,
  });
  const stop = (): void => stopProcessGroup(npm);
  signal.addEventListener('abort', stop);
  for (const stream of [npm.stdout, npm.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      for (const line of text.split('\n').filter((each) => each.trim() !== '')) {
        output.push(line);
        onOutput?.(line);
      }
    });
  }
  const failure = await new Promise<string | null>((done) => {
    npm.once('error', (error) => done(`npm cannot be started: ${describeSystemError(error)}`));
    npm.once('close', (code) => done(code === 0 ? null : describeFailure(output)));
  });
  signal.removeEventListener('abort', stop);
  return failure;
}

function stopProcessGroup(npm: ChildProcess): void {
  try {
    if (process.platform === 'win32') npm.kill();
    else process.kill(-npm.pid!, 'SIGTERM');
  } catch {
    // It has ended already, or never started.
  }
}

function describeFailure(output: readonly string[]): string {
  const text = output.join('\n');
  const network = networkErrors.exec(text);
  if (network !== null) return `the npm registry cannot be reached (${network[0]})`;
  const reason = output.find((line) => /^npm (?:error|ERR!) (?!code)/.test(line)) ?? output.at(-1) ?? 'npm reported no reason';
  return reason.replace(/^npm (?:error|ERR!) /, '').slice(0, maxReasonLength);
}
