// Runs `trace-concurrency explore` in a child process, and reads its progress and its report.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { lifelineVariable } from '../../host/launch/lifeline.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { ExplorationProgress, ExplorationReport } from '../../model/schedule/report.ts';
import type { ExploreOptions } from './exploration.ts';

interface Launch {
  /** Path of the built command line. */
  readonly commandLine: string;
  /** Path for the schedule of a failure. */
  readonly out: string;
  /** Ends the search. The report then has what is known so far. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ExplorationProgress) => void;
}

const lifelineDescriptor = 3;
const maxErrorLength = 1000;

/** @throws Error with the message of the command line if it prints no report */
export async function runExplore(options: ExploreOptions, { commandLine, out, signal, onProgress }: Launch): Promise<ExplorationReport> {
  const child = spawn(options.node, [commandLine, 'explore', '--json', '--progress', '--out', out, ...argumentsOf(options)], {
    cwd: options.program.cwd,
    env: { ...process.env, ...options.environment, [lifelineVariable]: String(lifelineDescriptor) },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
    windowsHide: true,
  });
  const lifeline = child.stdio[lifelineDescriptor]!.on('error', () => undefined);
  signal.addEventListener('abort', () => lifeline.destroy());
  let error = '';
  createInterface(child.stderr!).on('line', (line) => {
    const progress = parse<ExplorationProgress>(line);
    if (progress === null) error = `${error} ${line}`.slice(-maxErrorLength);
    else onProgress(progress);
  });
  const [output, [code, killedBy]] = await Promise.all([child.stdout!.setEncoding('utf8').toArray(), once(child, 'close')]);
  const report = parse<ExplorationReport>(output.join(''));
  if (report === null) throw new Error(error.trim().replace(/^trace-concurrency: /, '') || `explore ended with ${killedBy ?? code}`);
  return report;
}

function argumentsOf({ program, runs, seed, isInPlace, node }: ExploreOptions): readonly string[] {
  return [
    ...['--node', node, '--runs', String(runs), '--seed', String(seed)],
    ...(isInPlace ? ['--in-place'] : []),
    ...(program.kind === 'command' ? ['--'] : []),
    ...program.args,
  ];
}

function parse<Value>(text: string): Value | null {
  return text.startsWith('{') ? valueOrNull(() => JSON.parse(text) as Value) : null;
}
