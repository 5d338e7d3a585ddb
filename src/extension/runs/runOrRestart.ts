// Decides what running a source file means while other programs run: those that have loaded the file are restarted instead.
//
//   server.js runs and has loaded app.js.   Run app.js   →   server.js is restarted.
//   On its own, app.js would end normally, while the server would go on answering with the old code.

import * as vscode from 'vscode';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import { readSources } from '../editor/traceSources.ts';
import { identityOf, type Program } from '../program.ts';
import { readRunAt } from '../readRun.ts';
import type { ActiveRun } from './activeRun.ts';
import { runAgainFromTrace } from './runAgain.ts';
import { type RunDependencies, startRun } from './startRun.ts';

/** That of Node.js after an uncaught error. */
const exitCodeOfError = 1;

/** By the path of a file: the runs that running it has started in its place. */
const startedFor = new Map<string, readonly ActiveRun[]>();

/** A test file always runs under its runner. Resolves when the programs have started, or after a message. */
export async function runOrRestart(program: Program, dependencies: RunDependencies): Promise<void> {
  if (program.kind !== 'program') return startRun(program, dependencies);
  const path = program.args[0]!;
  const live = await findLoaders(program, dependencies);
  const loaders = live.length > 0 ? live : await failedAmong(startedFor.get(path) ?? []);
  startedFor.delete(path);
  if (loaders.length === 0) return startRun(program, dependencies);

  const started: ActiveRun[] = [];
  const listener = dependencies.activeRuns.onStart((run) => started.push(run));
  try {
    for (const { file } of loaders) await runAgainFromTrace(vscode.Uri.file(file), dependencies);
  } finally {
    listener.dispose();
  }
  startedFor.set(path, started.length > 0 ? started : loaders);
}

/** A typo in the file ends the program that was restarted for it. The next run of that file is then meant for that program too. */
async function failedAmong(runs: readonly ActiveRun[]): Promise<readonly ActiveRun[]> {
  const over = runs.filter(({ isOver }) => isOver);
  const ends = await Promise.all(over.map(({ ended }) => ended));
  return over.filter((_, at) => ends[at]!.code === exitCodeOfError);
}

/** The live runs that have loaded the file of `program`. Empty if one of them is that program, which `startRun` restarts. */
async function findLoaders(program: Program, { activeRuns, traces }: RunDependencies): Promise<readonly ActiveRun[]> {
  const live = activeRuns.running.filter(({ isOver }) => !isOver);
  if (live.some((run) => identityOf(run.program) === identityOf(program))) return [];

  const answers = await Promise.all(live.map((run) => hasLoaded(run, program.args[0]!, traces)));
  return live.filter((run, at) => answers[at] && !run.isOver);
}

async function hasLoaded({ file }: ActiveRun, path: string, traces: OpenedTraces): Promise<boolean> {
  // Reading would wait until the run has begun.
  if (!readRunAt(file)?.manifest) return false;

  const trace = traces.acquire(vscode.Uri.file(file));
  const sources = await readSources(trace).finally(() => trace.dispose());
  return sources !== undefined && sources.recordedAs(path).length > 0;
}
