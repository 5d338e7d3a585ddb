// Runs the command line on a simulated cluster, with the user's settings.

import { once } from 'node:events';
import { createInterface } from 'node:readline';
import * as vscode from 'vscode';
import { type CommandLineProcess, startCommandLine } from '../../host/system/commandLineProcess.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { ExplorationProgress } from '../../model/schedule/report.ts';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import type { Program } from '../program.ts';
import { findNodeToRun } from '../programs/chooseNode.ts';
import { recordingOf } from '../runs/recordingSettings.ts';
import { tracePathInWorkspace } from '../runs/startRun.ts';
import { readSettings } from '../settings.ts';
import type { ClusterChecks } from './clusterResult.ts';

export interface Simulator {
  readonly program: Program;
  /** Path of the Node.js executable. */
  readonly node: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly isInPlace: boolean;
  readonly context: vscode.ExtensionContext;
}

export interface Simulation extends CommandLineProcess {
  /** Resolves when it has ended, to what it has said about an error. */
  readonly error: Promise<Error>;
}

const maxErrorLength = 1000;

/** Says why, if not. Menus hide the commands in Restricted Mode, but a timeline can still ask for them. */
export function mayRun(): boolean {
  if (!vscode.workspace.isTrusted) void vscode.window.showWarningMessage(vscode.l10n.t('Code does not run in Restricted Mode.'));
  return vscode.workspace.isTrusted;
}

/** Saves all files first. Resolves to null after showing why nothing can run. */
export async function prepareSimulator(program: Program, context: vscode.ExtensionContext): Promise<Simulator | null> {
  const { node: configured, environment, exploreInPlace } = readSettings(program.folder?.uri);
  const node = mayRun() ? await findNodeToRun(configured, program.cwd) : null;
  if (node === null) return null;
  await vscode.workspace.saveAll();
  return { program, node: node.path, environment, isInPlace: exploreInPlace, context };
}

/** Unused paths for a run. */
export function newPaths({ program, context }: Simulator): { readonly trace: string; readonly schedule: string } {
  const trace = tracePathInWorkspace(program, context);
  return { trace, schedule: trace.replace(/\.ctrace$/, scheduleExtension) };
}

/** The last arguments of `explore`: what it checks and records, and the program. */
export function exploredArguments({ program }: Simulator, { invariants, expectations }: ClusterChecks): readonly string[] {
  const { nameField, valueFields, stateFields, instances, includedPaths = [] } = recordingOf(readSettings(program.folder?.uri)).options;
  return [
    ...(invariants === null ? [] : ['--invariants', invariants]),
    ...expectations.flatMap((text) => ['--expect', text]),
    ...(nameField === undefined ? [] : ['--name-field', nameField]),
    ...(valueFields === undefined ? [] : ['--message-fields', valueFields.join()]),
    ...(stateFields === undefined ? [] : ['--node-state', stateFields.join()]),
    ...(instances === undefined ? [] : ['--instances', instances.join()]),
    ...includedPaths.flatMap((path) => ['--include', path]),
    ...program.args,
  ];
}

/** `args`: a subcommand, and what follows its usual options. */
export function startSimulation(
  { program, node, environment, isInPlace, context }: Simulator,
  [subcommand, ...rest]: readonly [string, ...string[]],
  onProgress?: (progress: ExplorationProgress) => void,
): Simulation {
  const args = [
    context.asAbsolutePath('dist/cli.cjs'),
    subcommand,
    '--json',
    '--node',
    node,
    ...(isInPlace ? ['--in-place'] : []),
    ...rest,
  ];
  const started = startCommandLine(node, args, program.cwd, environment, 'pipe');
  started.child.stdin!.on('error', () => undefined);
  let said = '';
  createInterface(started.child.stderr!).on('line', (line) => {
    const progress = parseReport<ExplorationProgress>(line);
    if (progress === null) said = `${said} ${line}`.slice(-maxErrorLength);
    else onProgress?.(progress);
  });
  const error = once(started.child, 'close').then(
    ([code, signal]) =>
      new Error(plainText(said.trim().replace(/^trace-concurrency: /, '')) || `${subcommand} ended with ${signal ?? code}`),
    (failure: Error) => failure,
  );
  return { ...started, error };
}

/** Resolves to null if it was canceled before it had one. @throws Error with the message of the command line */
export async function readReport<Report>({ child, cut, error }: Simulation, signal: AbortSignal): Promise<Report | null> {
  signal.addEventListener('abort', cut);
  const [output, failure] = await Promise.all([child.stdout!.setEncoding('utf8').toArray(), error]);
  const report = parseReport<Report>(output.join(''));
  if (report === null && !signal.aborted) throw failure;
  return report;
}

export function parseReport<Report>(text: string): Report | null {
  return text.startsWith('{') ? valueOrNull(() => JSON.parse(text) as Report) : null;
}

/** For a notification, which would turn `[text](command:id)` into a link. */
export function plainText(text: string): string {
  return text.replaceAll('](', '] (');
}
