// Runs the user's npm without a terminal, and explains why it has failed.

import { describeSystemError } from '../errors.ts';
import { startCommand } from '../system/commands.ts';
import { withoutEditorVariable } from '../system/environment.ts';
import { endTree } from '../system/processTree.ts';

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

/** Resolves to null, or to the reason of the failure.  */
export async function runNpm(args: readonly string[], { cwd, environment, signal, onOutput }: NpmRequest): Promise<string | null> {
  const output: string[] = [];
  const env = withoutEditorVariable(environment);
  const { child: npm, started } = startCommand('npm', args, { cwd, env, isCaptured: true, hasOwnGroup: true });
  const stop = (): void => void endTree(npm, 'SIGTERM');
  signal.addEventListener('abort', stop);
  for (const stream of [npm.stdout!, npm.stderr!]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      for (const line of text.split(/\r?\n/).filter((each) => each.trim() !== '')) {
        output.push(line);
        onOutput?.(line);
      }
    });
  }
  const failure = await new Promise<string | null>((done) => {
    npm.once('close', (code) => npm.pid !== undefined && done(code === 0 ? null : describeFailure(output)));
    started.catch(({ cause }: Error) => done(`npm cannot be started: ${describeSystemError(cause)}`));
  });
  signal.removeEventListener('abort', stop);
  return failure;
}

function describeFailure(output: readonly string[]): string {
  const text = output.join('\n');
  const network = networkErrors.exec(text);
  if (network !== null) return `the npm registry cannot be reached (${network[0]})`;
  const reason = output.find((line) => /^npm (?:error|ERR!) (?!code)/.test(line)) ?? output.at(-1) ?? 'npm reported no reason';
  return reason.replace(/^npm (?:error|ERR!) /, '').slice(0, maxReasonLength);
}
