// Runs `explore` and `replay` with the user's settings. A search has a notification that shows its progress and can cancel it.

import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import * as vscode from 'vscode';
import { type CommandLineProcess, startCommandLine } from '../../host/system/commandLineProcess.ts';
import { valueOrNull } from '../../host/valueOrNull.ts';
import type { ConsentQuestion, DelaysReport, ExplorationProgress, ExplorationReport } from '../../model/schedule/report.ts';
import { scheduleExtension } from '../../model/schedule/scheduleFile.ts';
import { editorVariable } from '../../model/texts/audience.ts';
import { formatCount } from '../../text/format.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { plainText } from '../plainText.ts';
import type { Program } from '../program.ts';
import { findNodeToRun } from '../programs/chooseNode.ts';
import { tracePathInWorkspace } from '../runs/startRun.ts';
import { saveBeforeRun } from '../saveBeforeRun.ts';
import { readSettings } from '../settings.ts';
import { allowOptions, confirmActions } from './confirmActions.ts';

export interface Launcher {
  readonly program: Program;
  /** Path of the Node.js executable. */
  readonly node: string;
  readonly environment: Readonly<Record<string, string>>;
  readonly isInPlace: boolean;
  readonly context: vscode.ExtensionContext;
}

export interface LaunchedCommand extends CommandLineProcess {
  /** Resolves when it has ended, to what it has said about an error. */
  readonly error: Promise<Error>;
  /** Whether the user has refused consent, which is no error. */
  isDeclined(): boolean;
}

const maxErrorLength = 1000;

/** Says why, if not. Menus hide the commands in Restricted Mode, but a timeline can still ask for them. */
export function mayRun(): boolean {
  if (!vscode.workspace.isTrusted) void vscode.window.showWarningMessage(vscode.l10n.t('Code does not run in Restricted Mode.'));
  return vscode.workspace.isTrusted;
}

/** Saves all files first. Resolves to null after showing why nothing can run. */
export async function prepareLauncher(program: Program, context: vscode.ExtensionContext): Promise<Launcher | null> {
  const { node: configured, environment, exploreInPlace } = readSettings(program.folder?.uri);
  const node = mayRun() ? await findNodeToRun(configured, program.cwd) : null;
  if (node === null) return null;
  if (!(await saveBeforeRun())) return null;
  return { program, node: node.path, environment, isInPlace: exploreInPlace, context };
}

/** Unused paths for a run. */
export function newPaths({ program, context }: Launcher): { readonly trace: string; readonly schedule: string } {
  // The files are written much later, so their absence does not show that no other window has chosen the name.
  const trace = tracePathInWorkspace(program, context).replace(/\.ctrace$/, `-${randomBytes(3).toString('hex')}.ctrace`);
  return { trace, schedule: trace.replace(/\.ctrace$/, scheduleExtension) };
}

export function programArguments({ kind, args }: Program): readonly string[] {
  return kind === 'command' ? ['--', ...args] : args;
}

/** With these as its first options, {@link launchCommand} asks the user before a real action is repeated. */
export function consentOptions({ context }: Launcher): readonly string[] {
  return ['--ask', ...allowOptions(context.workspaceState)];
}

interface SearchRequest {
  /** Null for a search that is limited by time. */
  readonly runs: number | null;
  readonly seed: number;
  /** The last arguments of `explore`, which end with the program. */
  readonly args: readonly string[];
  /** Shown during the baseline run. */
  readonly firstMessage: string;
  readonly onInterim?: (report: DelaysReport) => void;
}

/** One search runs at a time, because each uses all processors. */
let isSearching = false;

/** Resolves to null, after a message, while another search runs. */
export async function searchAlone<Report>(search: () => Thenable<Report | null>): Promise<Report | null> {
  if (isSearching) {
    void vscode.window.showInformationMessage(vscode.l10n.t('A search for a failure is already running.'));
    return null;
  }
  isSearching = true;
  try {
    return await search();
  } finally {
    isSearching = false;
  }
}

/** `Report` must fit the mode in `request.args`. Resolves to null if nothing has run. @throws Error with the message of the command line */
export function launchSearch<Report extends ExplorationReport>(launcher: Launcher, request: SearchRequest): Promise<Report | null> {
  return searchAlone(() => searchWithProgress<Report>(launcher, request));
}

function searchWithProgress<Report>(
  launcher: Launcher,
  { runs, seed, args, firstMessage, onInterim }: SearchRequest,
): Thenable<Report | null> {
  const limit = runs === null ? [] : ['--runs', String(runs)];
  const options = [...consentOptions(launcher), '--progress', '--out', newPaths(launcher).schedule, ...limit, '--seed', String(seed)];
  return withCancelableProgress(plainText(launcher.program.name), (signal, shown) => {
    let shownRuns = 0;
    const onProgress = (progress: ExplorationProgress): void => {
      const done = progress.phase === 'exploring' ? progress.runs : shownRuns;
      const maxRuns = progress.outcomes === undefined ? runs : null;
      shown.report({
        message: progressText(progress, maxRuns),
        ...(maxRuns !== null && { increment: (100 * (done - shownRuns)) / maxRuns }),
      });
      shownRuns = done;
      if (progress.report !== undefined) onInterim?.(progress.report);
    };
    shown.report({ message: firstMessage });
    const command = launchCommand(launcher, ['explore', ...options, ...args], onProgress);
    return readReport<Report>(command, signal);
  });
}

function progressText({ phase, runs, outcomes = 0 }: ExplorationProgress, maxRuns: number | null): string {
  if (phase === 'exploring' && maxRuns === null)
    return vscode.l10n.t('orders tried: {0}, different outcomes: {1}', formatCount(runs), formatCount(outcomes));
  if (phase === 'exploring') return vscode.l10n.t('tried {0} of {1} runs', formatCount(runs), formatCount(maxRuns!));
  return phase === 'shrinking' ? vscode.l10n.t('found a failure, looking for its cause') : vscode.l10n.t('recording the timelines');
}

/** `args`: a subcommand, and what follows its usual options. */
export function launchCommand(
  { program, node, environment, isInPlace, context }: Launcher,
  [subcommand, ...rest]: readonly [string, ...string[]],
  onProgress?: (progress: ExplorationProgress) => void,
  printsJson: boolean = true,
): LaunchedCommand {
  const args = [
    context.asAbsolutePath('dist/cli.cjs'),
    subcommand,
    ...(printsJson ? ['--json'] : []),
    '--node',
    node,
    ...(isInPlace ? ['--in-place'] : []),
    ...rest,
  ];
  const started = startCommandLine(node, args, program.cwd, { ...environment, [editorVariable]: '1' }, 'pipe');
  started.child.stdin!.on('error', () => undefined);
  // With --duplicate, the lines come from the program.
  const asksUser = rest[0] === '--ask';
  let isDeclined = false;
  const answer = async ({ actions }: ConsentQuestion): Promise<void> => {
    isDeclined = !(await confirmActions(actions, context.workspaceState));
    started.child.stdin!.write(isDeclined ? 'n\n' : 'y\n');
  };
  let said = '';
  createInterface(started.child.stderr!).on('line', (line) => {
    const message = parseReport<ExplorationProgress | ConsentQuestion>(line);
    if (message === null) said = `${said} ${line}`.slice(-maxErrorLength);
    else if (!('actions' in message)) onProgress?.(message);
    else if (asksUser) void answer(message);
  });
  const error = once(started.child, 'close').then(
    ([code, signal]) =>
      new Error(plainText(said.trim().replace(/^trace-concurrency: /, '')) || `${subcommand} ended with ${signal ?? code}`),
    (failure: Error) => failure,
  );
  return { ...started, error, isDeclined: () => isDeclined };
}

/** Resolves to null if it was canceled before it had one, or the user has refused consent. @throws Error with the message of the command line */
export async function readReport<Report>({ child, cut, error, isDeclined }: LaunchedCommand, signal: AbortSignal): Promise<Report | null> {
  signal.addEventListener('abort', cut);
  const [output, failure] = await Promise.all([child.stdout!.setEncoding('utf8').toArray(), error]);
  const report = parseReport<Report>(output.join(''));
  if (report === null && !signal.aborted && !isDeclined()) throw failure;
  return report;
}

export function parseReport<Report>(text: string): Report | null {
  return text.startsWith('{') ? valueOrNull(() => JSON.parse(text) as Report) : null;
}
