// Starts our command line as a child that cleans up when this process ends or asks it to.

import { type ChildProcess, spawn } from 'node:child_process';
import type { Writable } from 'node:stream';
import { lifelineVariable } from '../launch/lifeline.ts';
import { withoutEditorVariable, withVariables } from './environment.ts';

const lifelineDescriptor = 3;
/** The command line has ended its runs and written their traces by then. */
const cleanupMs = 10_000;

export interface CommandLineProcess {
  /** Its output is piped. */
  readonly child: ChildProcess;
  /** Closes the lifeline, which ends its runs. */
  cut(): void;
  /** Also ends a subcommand that does not watch the lifeline. */
  end(): void;
}

/** @param variables - in addition to those of this process */
export function startCommandLine(
  node: string,
  args: readonly string[],
  cwd: string,
  variables: NodeJS.ProcessEnv,
  input: 'ignore' | 'pipe' = 'ignore',
): CommandLineProcess {
  return startWithLifeline(node, args, { cwd, env: withVariables(withoutEditorVariable(process.env), variables), input });
}

interface StartOptions {
  readonly cwd: string | undefined;
  /** The whole environment. */
  readonly env: NodeJS.ProcessEnv;
  readonly input: 'ignore' | 'pipe';
  /** The command line keeps this pipe open until it ends. */
  readonly held?: Writable | null;
}

export function startWithLifeline(node: string, args: readonly string[], { cwd, env, input, held }: StartOptions): CommandLineProcess {
  const isWindows = process.platform === 'win32';
  const child = spawn(node, args, {
    cwd,
    env: withVariables(env, { [lifelineVariable]: String(lifelineDescriptor) }),
    stdio: [input, 'pipe', 'pipe', 'pipe', ...(held ? [held] : [])],
    // Otherwise Windows kills it together with this process, before it has written its trace.
    detached: isWindows,
    windowsHide: true,
  });
  const lifeline = child.stdio[lifelineDescriptor]!.on('error', () => undefined);
  const cut = (): void => void lifeline.destroy();
  return {
    child,
    cut,
    end() {
      cut();
      // On Windows, it can't handle the signal.
      if (isWindows) setTimeout(() => child.kill(), cleanupMs).unref();
      else child.kill();
    },
  };
}
