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

/** A test file always runs under its runner. Resolves when the programs have started, or after a message. */
export async function runOrRestart(program: Program, dependencies: RunDependencies): Promise<void> {
  const loaders = program.kind === 'program' ? await findLoaders(program, dependencies) : [];
  if (loaders.length === 0) return startRun(program, dependencies);
  for (const { file } of loaders) await runAgainFromTrace(vscode.Uri.file(file), dependencies);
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
