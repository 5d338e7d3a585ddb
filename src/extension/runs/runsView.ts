// The tree view of the workspace's runs: the latest run of each program, with its earlier ones below it. Workspace folders are groups too.

import { dirname, resolve } from 'node:path';
import * as vscode from 'vscode';
import { isBeingSimulated } from '../../host/runFolder/simulatedRun.ts';
import { liveWriters } from '../../host/runFolder/writers.ts';
import { runFolderOf } from '../../host/traces/traceOnDisk.ts';
import { hasGeneratedName } from '../../host/traces/tracesFolder.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { hasErrors } from '../../protocol/runStory.ts';
import { describeStatus, endingOf } from '../../report/ending.ts';
import { describeTrigger } from '../../text/describeTrigger.ts';
import { formatBytes, formatCount, formatDuration } from '../../text/format.ts';
import { translatable } from '../../text/translate.ts';
import { pathOf } from '../pathOf.ts';
import { identityOf, programOfRun } from '../program.ts';
import { hasRuns, type ListedRun, listRuns, newestFirst, type RunNode } from '../readRun.ts';
import { asCommand } from '../runCommand.ts';
import { isOfSearch, nameOfRun } from '../runName.ts';
import { settingsSection, tracesFolderOf } from '../settings.ts';
import type { ActiveRuns } from './activeRuns.ts';
import { importOnDrop } from './importTrace.ts';
import type { FindingKind, RunFindings } from './runFindings.ts';

const runsViewId = 'traceConcurrency.runs';

const otherFoldersKey = 'otherTracesFolders';
const maxOtherFolders = 20;

/** `elsewhere`: being recorded by another window or by the command line. `withErrors`: its exit code is 0, but a finding is an error. */
type RunState = 'recording' | 'paused' | 'elsewhere' | 'ended' | 'withErrors' | 'stopped' | 'failed' | 'unfinished';

/** The icons and colors are those of the Testing view. */
const runStates: Readonly<Record<RunState, { readonly text: string; readonly icon: string; readonly color?: string }>> = {
  recording: { text: translatable('recording'), icon: 'loading~spin' },
  elsewhere: { text: translatable('recording'), icon: 'loading~spin' },
  paused: { text: translatable('paused'), icon: 'debug-pause', color: 'testing.iconQueued' },
  ended: { text: translatable('ended normally'), icon: 'pass', color: 'testing.iconPassed' },
  withErrors: { text: translatable('errors found'), icon: 'error', color: 'testing.iconFailed' },
  stopped: { text: translatable('stopped'), icon: 'stop-circle', color: 'testing.iconSkipped' },
  failed: { text: translatable('failed'), icon: 'error', color: 'testing.iconFailed' },
  unfinished: { text: translatable('unfinished'), icon: 'issues', color: 'testing.iconErrored' },
};

export class RunsView implements vscode.TreeDataProvider<RunNode>, vscode.Disposable {
  readonly #activeRuns: ActiveRuns;
  readonly #findings: RunFindings;
  /** The folder for the traces of workspaces that can't be written. */
  readonly #storage: string;
  readonly #state: vscode.Memento;
  readonly #changed = new vscode.EventEmitter<undefined>();
  readonly onDidChangeTreeData: vscode.Event<undefined> = this.#changed.event;
  readonly #tree: vscode.TreeView<RunNode>;
  #watching: vscode.Disposable[] = [];
  #wasRead = false;
  /** The trace of a new run whose row is yet to be selected. */
  #toSelect: string | null = null;

  constructor(activeRuns: ActiveRuns, findings: RunFindings, context: vscode.ExtensionContext) {
    this.#tree = vscode.window.createTreeView(runsViewId, {
      treeDataProvider: this,
      canSelectMany: true,
      dragAndDropController: importOnDrop(context),
    });
    this.#activeRuns = activeRuns;
    this.#findings = findings;
    this.#storage = pathOf(context.storageUri ?? context.globalStorageUri);
    this.#state = context.workspaceState;
    activeRuns.onChange(() => {
      const folders = new Set([...activeRuns.running.map(({ file }) => dirname(file)), ...this.#otherFolders()]);
      void this.#state.update(otherFoldersKey, [...folders].filter((folder) => !isOfWorkspace(folder)).slice(0, maxOtherFolders));
      this.refresh();
    });
    activeRuns.onStart(async ({ file, visible }) => {
      await visible;
      this.#toSelect = file;
      this.refresh();
      this.#selectNewRun();
    });
    this.#tree.onDidChangeVisibility(() => this.#selectNewRun());
    findings.onChange(() => this.refresh());
    this.#watch(vscode.workspace.workspaceFolders ?? []);
    this.#updateContext();
  }

  get selection(): readonly RunNode[] {
    return this.#tree.selection;
  }

  refresh(): void {
    this.#updateContext();
    // VS Code delays the event. One that arrives during its first reading of the tree is presumed to leave the folders empty.
    if (this.#wasRead) this.#changed.fire(undefined);
  }

  getChildren(node?: RunNode): RunNode[] {
    this.#wasRead = true;
    const folders = vscode.workspace.workspaceFolders ?? [];
    if (this.#watching.length === 0) this.#watch(folders);
    if (node?.kind === 'folder') return byProgram(listRuns(tracesFolderOf(node.folder)), node);
    if (node !== undefined) return (node.earlier ?? []).map((run) => ({ kind: 'run', run, parent: node }));
    const stored = this.#otherRuns();
    const withRuns = folders.filter((folder) => folder.uri.scheme === 'file' && listRuns(tracesFolderOf(folder)).length > 0);
    void vscode.commands.executeCommand('setContext', `${settingsSection}.noTrace`, stored.length + withRuns.length === 0);
    if (withRuns.length > 1) return [...withRuns.map((folder): RunNode => ({ kind: 'folder', folder })), ...byProgram(stored)];
    return byProgram(this.all());
  }

  getParent(node: RunNode): RunNode | undefined {
    return node.kind === 'run' ? node.parent : undefined;
  }

  getTreeItem(node: RunNode): vscode.TreeItem {
    if (node.kind === 'folder') {
      const item = new vscode.TreeItem(node.folder.name, vscode.TreeItemCollapsibleState.Expanded);
      item.id = node.folder.uri.toString();
      item.iconPath = vscode.ThemeIcon.Folder;
      return item;
    }
    if (this.#activeRuns.find(node.run.file) === undefined) this.#findings.request(node.run);
    const name = nameOfRun(node.run, this.#findings.titleOf(node.run));
    return runItem(node, this.#stateOf(node.run), this.#findings.of(node.run), this.#findings.durationOf(node.run), name);
  }

  /** The runs of the workspace, active or not, newest first. */
  all(): readonly ListedRun[] {
    const runs = (vscode.workspace.workspaceFolders ?? [])
      .filter(({ uri }) => uri.scheme === 'file')
      .flatMap((folder) => listRuns(tracesFolderOf(folder)));
    return [...runs, ...this.#otherRuns()].sort(newestFirst);
  }

  dispose(): void {
    this.#tree.dispose();
    this.#changed.dispose();
    for (const watcher of this.#watching) watcher.dispose();
  }

  /** The palette needs it also while the view is closed, so it reads no trace. */
  #updateContext(): void {
    const own = (vscode.workspace.workspaceFolders ?? []).filter(({ uri }) => uri.scheme === 'file').map(tracesFolderOf);
    const hasTrace = this.#activeRuns.running.length > 0 || [...own, this.#storage, ...this.#otherFolders()].some(hasRuns);
    void vscode.commands.executeCommand('setContext', `${settingsSection}.noTrace`, !hasTrace);
  }

  /** Waits until the view is visible, because revealing a row would open it. */
  #selectNewRun(): void {
    if (this.#toSelect === null || !this.#tree.visible) return;
    const rows = this.getChildren().flatMap((node) => (node.kind === 'folder' ? this.getChildren(node) : [node]));
    const row = rows.find((node) => node.kind === 'run' && node.run.file === this.#toSelect);
    this.#toSelect = null;
    // It rejects if the trace has been deleted in the meantime.
    if (row !== undefined) this.#tree.reveal(row, { select: true, focus: false }).then(undefined, () => undefined);
  }

  /** The traces folders of programs outside the workspace that this window has run, such as the sample or a new project. */
  #otherFolders(): readonly string[] {
    return this.#state.get<readonly string[]>(otherFoldersKey, []);
  }

  #otherRuns(): readonly ListedRun[] {
    const folders = new Set([this.#storage, ...this.#otherFolders().filter((folder) => !isOfWorkspace(folder))]);
    return [...folders].flatMap(listRuns).sort(newestFirst);
  }

  #stateOf(run: ListedRun): RunState {
    const activeRun = this.#activeRuns.find(run.file);
    if (activeRun !== undefined) return activeRun.isPaused ? 'paused' : 'recording';
    const ended = run.manifest?.ended;
    if (run.kind === 'unfinished' && run.manifest !== null && isBeingSimulated(run.manifest)) return 'elsewhere';
    if (run.kind === 'unfinished') return liveWriters(runFolderOf(run.file)).length > 0 ? 'elsewhere' : 'unfinished';
    if (ended === undefined) return run.manifest?.trigger === undefined ? 'unfinished' : 'stopped';
    const ending = endingOf(ended);
    if (ending === 'succeeded') return this.#findings.hasErrors(run) ? 'withErrors' : 'ended';
    return ending === 'failed' ? 'failed' : 'stopped';
  }

  /** Called when the view is first shown, because the watchers are not needed before. */
  #watch(folders: readonly vscode.WorkspaceFolder[]): void {
    for (const folder of folders.filter(({ uri }) => uri.scheme === 'file')) {
      const traces = new vscode.RelativePattern(vscode.Uri.file(tracesFolderOf(folder)), '*.ctrace');
      const watcher = vscode.workspace.createFileSystemWatcher(traces, false, true, false);
      this.#watching.push(
        watcher,
        watcher.onDidCreate(() => this.refresh()),
        watcher.onDidDelete(() => this.refresh()),
      );
    }
  }
}

/** `runs`: newest first. A renamed run and those of a search have names of their own, and so keep rows of their own. */
function byProgram(runs: readonly ListedRun[], parent?: RunNode): RunNode[] {
  const groups = Map.groupBy(runs, (run) => {
    const program = programOfRun(run);
    if (program === undefined || !hasGeneratedName(run.file)) return run.file;
    return isOfSearch(run) ? `${nameOfRun(run)} ${identityOf(program)}` : identityOf(program);
  });
  return Array.from(groups.values(), ([run, ...earlier]) => ({ kind: 'run', run: run!, earlier, parent }));
}

function isOfWorkspace(tracesFolder: string): boolean {
  return (vscode.workspace.workspaceFolders ?? []).some((folder) => resolve(tracesFolderOf(folder)) === tracesFolder);
}

function runItem(
  node: RunNode & { kind: 'run' },
  state: RunState,
  findings: readonly FindingKind[],
  durationNs: number | undefined,
  name: string,
): vscode.TreeItem {
  const { run } = node;
  const { Collapsed, None } = vscode.TreeItemCollapsibleState;
  const isEarlier = node.parent?.kind === 'run';
  const item = new vscode.TreeItem(isEarlier ? startText(run) : name, node.earlier?.length ? Collapsed : None);
  item.id = run.file;
  item.contextValue = `run ${state === 'withErrors' ? 'ended' : state}`;
  item.iconPath = (state === 'ended' || state === 'stopped' ? iconOfFindings(findings) : null) ?? iconOf(state);
  item.description = [
    ...countText(findings.length),
    describe(run, state, durationNs),
    ...(isEarlier || run.manifest === null ? [] : [startText(run)]),
  ].join(' · ');
  item.tooltip = tooltipOf(run, state);
  item.accessibilityInformation = { label: `${item.label}, ${stateText(state)}, ${item.description}` };
  item.command = asCommand(vscode.l10n.t('Open Timeline'), 'openRun', node);
  return item;
}

/** Null if there are none. */
function iconOfFindings(findings: readonly FindingKind[]): vscode.ThemeIcon | null {
  if (findings.length === 0) return null;
  const has = (severity: FindingKind['severity']): boolean => findings.some((finding) => finding.severity === severity);
  if (hasErrors(findings)) return new vscode.ThemeIcon('warning', new vscode.ThemeColor('problemsErrorIcon.foreground'));
  if (has('warning')) return new vscode.ThemeIcon('warning', new vscode.ThemeColor('problemsWarningIcon.foreground'));
  return new vscode.ThemeIcon('info', new vscode.ThemeColor('problemsInfoIcon.foreground'));
}

function countText(findings: number): readonly string[] {
  if (findings === 0) return [];
  return [findings === 1 ? vscode.l10n.t('1 finding') : vscode.l10n.t('{0} findings', formatCount(findings))];
}

function iconOf(state: RunState): vscode.ThemeIcon {
  const { icon, color } = runStates[state];
  return new vscode.ThemeIcon(icon, color === undefined ? undefined : new vscode.ThemeColor(color));
}

function stateText(state: RunState): string {
  return vscode.l10n.t(runStates[state].text);
}

function describe({ manifest }: ListedRun, state: RunState, durationNs: number | undefined): string {
  if (manifest === null) return vscode.l10n.t('cannot be read');
  const unended = manifest.trigger === undefined ? stateText(state) : describeTrigger(manifest.trigger);
  return manifest.ended === undefined ? unended : formatDuration(durationNs ?? manifest.ended.atNs);
}

function startText({ manifest }: ListedRun): string {
  const at = new Date(manifest!.startedAt);
  const isToday = at.toDateString() === new Date().toDateString();
  return isToday ? at.toLocaleTimeString(vscode.env.language) : at.toLocaleString(vscode.env.language);
}

function tooltipOf({ manifest, file, bytes }: ListedRun, state: RunState): string {
  const ended = manifest?.ended;
  const unended = manifest?.trigger === undefined ? stateText(state) : describeTrigger(manifest.trigger);
  const how = ended === undefined ? unended : isSimulated(manifest!) ? vscode.l10n.t('simulated run') : describeStatus(ended);
  const lines = [manifest?.command.join(' '), manifest?.cwd, how, bytes > 0 ? formatBytes(bytes) : undefined, file];
  return lines.filter((line) => line !== undefined).join('\n');
}
