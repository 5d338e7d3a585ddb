// Runs a program with tracing: starts it in a terminal, and shows its timeline and findings.

import { accessSync, constants, existsSync } from 'node:fs';
import { join } from 'node:path';
import * as vscode from 'vscode';
import type { Finding } from '../../analysis/findings/finding.ts';
import { describeSystemError } from '../../host/errors.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { makeTracesFolder, traceNameOf } from '../../host/traces/tracesFolder.ts';
import { tracesFolderName } from '../../model/contract/launch.ts';
import { recordingOptions } from '../../model/contract/runOptions.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { isAuto } from '../../model/trace/survey.ts';
import { recordingOf, valuesOf } from '../choices.ts';
import type { CurrentRun } from '../currentRun.ts';
import type { OpenedTraces } from '../editor/openedTrace.ts';
import type { TimelinePanel } from '../editor/timelinePanel.ts';
import { markAsOwnRun } from '../editor/traceSources.ts';
import { choicesOf } from '../fields/programChoices.ts';
import type { Problems } from '../findings/problems.ts';
import type { Settings } from '../parseSettings.ts';
import { pathOf } from '../pathOf.ts';
import { identityOf, type Program } from '../program.ts';
import { findNodeToRun } from '../programs/chooseNode.ts';
import { sampleFolder } from '../programs/sample.ts';
import { saveBeforeRun } from '../saveBeforeRun.ts';
import { readSettings, settingsSection, showWithSetting, tracesFolderOf } from '../settings.ts';
import { completeRunSteps } from '../walkthrough.ts';
import type { ActiveRun } from './activeRun.ts';
import type { ActiveRuns } from './activeRuns.ts';
import { findingsText } from './findingsText.ts';
import { rememberFoundNodes, whenNodesAreRemembered } from './foundNodes.ts';
import { LaunchedRun } from './launchedRun.ts';
import { addRecordedTrace } from './oldTraces.ts';
import { openRunTimeline } from './openRunTimeline.ts';
import type { OutputWatcher } from './outputWatcher.ts';
import { readsInput } from './readsInput.ts';
import type { RunFindings } from './runFindings.ts';
import { watchFindings } from './watchFindings.ts';

export interface RunDependencies {
  readonly activeRuns: ActiveRuns;
  readonly current: CurrentRun;
  readonly traces: OpenedTraces;
  readonly panel: TimelinePanel;
  readonly problems: Problems;
  readonly output: OutputWatcher;
  readonly runFindings: RunFindings;
  readonly context: vscode.ExtensionContext;
  readonly log: () => vscode.LogOutputChannel;
}

/**
 * Restarts a program that still runs, because two copies may need the same port or files. It keeps running if its next run can't start.
 * Resolves when the program has started, or after showing an error.
 * @param replaced - a run that is repeated. Its trace can spell the folder of the program differently
 */
export async function startRun(program: Program, dependencies: RunDependencies, replaced?: ActiveRun): Promise<void> {
  const { context, log, output, panel } = dependencies;
  const isAttaching = program.kind === 'process';
  if (!isAttaching && !(await saveBeforeRun())) return;
  const settings = readSettings(program.folder?.uri);
  const node = await findNodeToRun(settings.node, program.cwd);
  if (node === null) return;
  if (replaced !== undefined) await endRuns([replaced]);
  // Another start can have waited for the same end. Nothing is awaited between the last check and the start of this copy.
  do await endCopies(program, dependencies.activeRuns);
  while (copiesOf(program, dependencies.activeRuns).length > 0);

  const file = tracePathInWorkspace(program, context);
  const dist = join(context.extensionPath, 'dist');
  const choices = choicesOf(program, context.workspaceState);
  const recording = recordingOf(choices);
  for (const option of recording.invalid) showInvalidSetting(recordingOptions[option]!.setting!, valuesOf(choices, option).join());
  const sharesPanel = (): boolean => panel.shows(vscode.Uri.file(file));
  const activeRun = new LaunchedRun({ program, node, file, environment: settings.environment, recording, dist, output, sharesPanel });
  if (isAuto(valuesOf(choices, 'instances')) && !isAuto(valuesOf(settings.choices, 'instances')))
    rememberFoundNodes(activeRun, dependencies.traces, context.workspaceState);
  log().info(`${program.name}: Node ${node.version} (${node.path}), trace ${file}`);
  Promise.all([trackRun(activeRun, settings, dependencies), activeRun.ended])
    .then(([findings]) => findings.filter(({ rule }) => !settings.ignoredRules.includes(rule)))
    .then((findings) => activeRun.printFindings(findingsText(findings, program.cwd)))
    .catch((error: unknown) => log().warn(`Could not print the findings: ${describeSystemError(error)}`));
  void finishRun(activeRun, settings, panel);
  if (settings.openTimeline !== 'whileRunning') return;
  // Opened immediately, so that the view loads while the program starts. It waits for the first records.
  await openRunTimeline(activeRun, panel, !readsInput(program));
}

/** Stops the runs of a program, whose ports and files another copy may need. */
export function endCopies(program: Program, activeRuns: ActiveRuns): Promise<void> {
  return endRuns(copiesOf(program, activeRuns));
}

/** A process that was only attached to is never stopped. */
function copiesOf(program: Program, activeRuns: ActiveRuns): readonly ActiveRun[] {
  if (program.kind === 'process') return [];
  return activeRuns.running.filter((run) => run.program.kind !== 'process' && identityOf(run.program) === identityOf(program));
}

async function endRuns(runs: readonly ActiveRun[]): Promise<void> {
  for (const run of runs) run.stop();
  await Promise.all(runs.map(({ ended }) => ended));
  await whenNodesAreRemembered();
}

/** Lists a run as active, shows its findings, and deletes old traces when it has ended. Resolves to the findings, and never rejects. */
export function trackRun(activeRun: ActiveRun, settings: Settings, dependencies: RunDependencies): Promise<readonly Finding[]> {
  const { activeRuns, log } = dependencies;
  activeRuns.add(activeRun);
  // Its output goes elsewhere, so the line in the status bar is that of an earlier run.
  if (!(activeRun instanceof LaunchedRun)) dependencies.output.hide();
  markAsOwnRun(vscode.Uri.file(activeRun.file));
  activeRun.ended
    .then(({ trace, code, signal }) => {
      log().info(`${activeRun.program.name}: ended (${signal ?? code}), ${trace ? 'trace written' : 'no trace'}`);
      if (!trace) return;
      completeRunSteps(activeRun.program, activeRun.program.cwd === sampleFolder(dependencies.context));
      addRecordedTrace(activeRun.file, settings.keepRuns, dependencies.context.workspaceState);
    })
    .catch((error: unknown) => log().warn(`Could not delete old traces: ${describeSystemError(error)}`));
  return watchFindings(activeRun, settings.findings, dependencies).catch((error: unknown) => {
    log().warn(`Could not analyze the trace: ${describeSystemError(error)}`);
    return [];
  });
}

/** Shows a warning for an invalid setting. The program still runs, without it. */
function showInvalidSetting(name: string, value: string): void {
  const setting = `${settingsSection}.${name}`;
  showWithSetting(
    vscode.l10n.t('Invalid value for {0}: {1}. The run is recorded without this setting.', setting, JSON.stringify(value)),
    name,
  );
}

/** Chooses a path in the traces folder. If that can't be written, shows a warning and uses the extension's storage. */
export function tracePathInWorkspace(program: Program, context: vscode.ExtensionContext): string {
  const folder = program.folder === undefined ? join(program.cwd, tracesFolderName) : tracesFolderOf(program.folder);
  // Masked, because the last argument can be a secret.
  const last = maskCommand(program.args).at(program.kind === 'program' ? 0 : -1) ?? program.name;
  const name = program.kind === 'cluster' ? 'cluster' : last;
  try {
    return newTracePath(folder, name, new Date());
  } catch (error) {
    const storage = pathOf(context.storageUri ?? context.globalStorageUri);
    const path = newTracePath(storage, name, new Date());
    showSpareFolder(folder, describeSystemError(error), storage);
    return path;
  }
}

export function showSpareFolder(refused: string, reason: string, spare: string): void {
  void vscode.window.showWarningMessage(
    vscode.l10n.t(
      'Could not write to the folder {0} ({1}). The trace is saved to {2} instead and appears in the list of runs.',
      vscode.workspace.asRelativePath(refused),
      reason,
      spare,
    ),
  );
}

async function finishRun(activeRun: LaunchedRun, settings: Settings, panel: TimelinePanel): Promise<void> {
  const { trace } = await activeRun.ended;
  if (!trace && activeRun.isStopped) return;
  if (!trace) {
    const open = vscode.l10n.t('Show Terminal');
    const answer = await vscode.window.showErrorMessage(
      vscode.l10n.t('No trace was recorded for {0}. See the terminal for details.', activeRun.program.name),
      open,
    );
    if (answer === open) activeRun.show();
    return;
  }
  if (settings.openTimeline === 'afterwards') await openRunTimeline(activeRun, panel);
}

/**
 * Returns an unused path in `folder`, such as `2026-11-21T09-15-30-crawler.ctrace`, in local time. Creates the folder if necessary.
 * @throws the Node.js system error if the folder can't be written
 */
function newTracePath(folder: string, program: string, now: Date): string {
  makeTracesFolder(folder);
  accessSync(folder, constants.W_OK);
  const stem = traceNameOf(program, now);
  for (let attempt = 1; ; attempt++) {
    const path = join(folder, attempt === 1 ? stem : `${stem}-${attempt}`);
    if (!existsSync(runFolderOf(`${path}.ctrace`)) && !existsSync(`${path}.ctrace`)) return `${path}.ctrace`;
  }
}
