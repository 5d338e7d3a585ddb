// Explores a test or program with the user's settings, with a notification that shows the progress and can cancel it.

import { once } from 'node:events';
import { createInterface } from 'node:readline';
import * as vscode from 'vscode';
import { startCommandLine } from '../../host/system/commandLineProcess.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { ExplorationProgress, ExplorationReport } from '../../model/schedule/report.ts';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { formatCount } from '../../text/format.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { findNodeToRun } from '../programs/chooseNode.ts';
import { tracePathInWorkspace } from '../runs/startRun.ts';
import { readSettings } from '../settings.ts';
import type { Exploration, ExploreOptions } from './exploration.ts';

export type ExploreRequest = Pick<ExploreOptions, 'program'> & Partial<Pick<ExploreOptions, 'runs' | 'seed'>>;

/** Saves all files first. Resolves to null after showing why nothing can run. Rejects if the command line reports an error. */
export async function startExploration(request: ExploreRequest, context: vscode.ExtensionContext): Promise<Exploration | null> {
  const { program } = request;
  const { node: configured, environment, exploreRuns, exploreInPlace } = readSettings(program.folder?.uri);
  const node = await findNodeToRun(configured, program.cwd);
  if (node === null) return null;
  await vscode.workspace.saveAll();
  const options = { runs: exploreRuns, seed: 0, ...request, isInPlace: exploreInPlace, environment, node: node.path };
  const out = tracePathInWorkspace(program, context).replace(/\.ctrace$/, scheduleExtension);
  // A notification would turn `[text](command:id)` in the name of a test into a link.
  const title = program.name.replaceAll('](', '] (');
  return withCancelableProgress(title, async (signal, shown) => {
    let shownRuns = 0;
    const onProgress = (progress: ExplorationProgress): void => {
      const runs = progress.phase === 'exploring' ? progress.runs : shownRuns;
      shown.report({ message: progressText(progress, options.runs), increment: (100 * (runs - shownRuns)) / options.runs });
      shownRuns = runs;
    };
    shown.report({ message: vscode.l10n.t('running it without delays') });
    const commandLine = context.asAbsolutePath('dist/cli.cjs');
    return { ...options, report: await runExplore(options, { commandLine, out, signal, onProgress }) };
  });
}

function progressText({ phase, runs }: ExplorationProgress, maxRuns: number): string {
  switch (phase) {
    case 'exploring':
      return vscode.l10n.t('tried {0} of {1} schedules', formatCount(runs), formatCount(maxRuns));
    case 'shrinking':
      return vscode.l10n.t('found a failure, looking for its cause');
    case 'recording':
      return vscode.l10n.t('recording the timelines');
  }
}

interface Launch {
  /** Path of the built command line. */
  readonly commandLine: string;
  /** Path for the schedule of a failure. */
  readonly out: string;
  /** Ends the search. The report then has what is known so far. */
  readonly signal: AbortSignal;
  readonly onProgress: (progress: ExplorationProgress) => void;
}

const maxErrorLength = 1000;

/**
 * Runs `trace-concurrency explore` in a child process, and reads its progress and its report.
 * @throws Error with the message of the command line if it prints no report
 */
async function runExplore(options: ExploreOptions, { commandLine, out, signal, onProgress }: Launch): Promise<ExplorationReport> {
  const args = [commandLine, 'explore', '--json', '--progress', '--out', out, ...argumentsOf(options)];
  const { child, cut } = startCommandLine(options.node, args, options.program.cwd, options.environment);
  signal.addEventListener('abort', cut);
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
