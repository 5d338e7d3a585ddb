// Lets the user pick a saved cluster, or one that was found or entered, which is then saved.

import { posix, relative, resolve } from 'node:path';
import * as vscode from 'vscode';
import { commandOfCluster } from '../../model/contract/cluster.ts';
import type { Overview } from '../../protocol/timelineSource.ts';
import { titleOfSeveral } from '../../text/runTitle.ts';
import { pathOf } from '../pathOf.ts';
import { appOfProgram, type Program } from '../program.ts';
import { findPackages, readScripts } from '../programs/npmScripts.ts';
import { nameOfProgram } from '../runName.ts';
import { saveBeforeRun } from '../saveBeforeRun.ts';
import { settingsSection } from '../settings.ts';
import { settingOfProject } from '../subproject.ts';
import { type ClusterConfiguration, clustersOfCompounds, clustersOfScripts, parseClusters } from './findClusters.ts';

interface ClusterItem extends vscode.QuickPickItem {
  readonly folder: vscode.WorkspaceFolder;
  /** Null if its commands have yet to be entered. */
  readonly cluster: ClusterConfiguration | null;
  readonly isSaved: boolean;
}

/**
 * Resolves to undefined if the user cancels.
 * @param file - a program that may start a cluster by itself. It is offered first if it is an app, and else after the known clusters
 * @param shown - the program of the run that is shown. It is offered before the saved clusters if it is a cluster or an app
 * @param hasShownNodes - whether that run has nodes. Otherwise it is offered after the file
 */
export async function pickCluster(file?: Program, shown?: Program, hasShownNodes = false): Promise<Program | undefined> {
  if (!(await saveBeforeRun())) return undefined;
  const packages = await findPackages();
  const items = (await Promise.all((vscode.workspace.workspaceFolders ?? []).map((folder) => itemsOf(folder, packages)))).flat();
  const offer = (program: Program | undefined, description: string) =>
    program === undefined ? [] : [{ label: nameOfProgram(program), description, file: program }];
  const isApp = file !== undefined && appOfProgram(file) !== undefined;
  const ofApp = isApp ? offer(file, vscode.l10n.t('the app of the current file')) : [];
  const ofFile = isApp ? [] : offer(file, vscode.l10n.t('current file, which starts its nodes'));
  const ofRun = offer(shown, vscode.l10n.t('the run in the timeline'));
  const isWhole = shown !== undefined && isWholeSystem(shown);
  const saved = items.filter(({ isSaved }) => isSaved);
  const known = [...(isWhole ? ofRun : []), ...saved, ...(hasShownNodes ? ofRun : [])];
  const picked = await vscode.window.showQuickPick([...new Set([...ofApp, ...known, ...ofFile, ...ofRun, ...items])], {
    placeHolder: vscode.l10n.t('Select the cluster to run'),
    matchOnDetail: true,
  });
  if (picked !== undefined && 'file' in picked) return picked.file;
  const cluster = picked && (picked.cluster ?? (await enterCluster()));
  if (picked === undefined || cluster === undefined) return undefined;
  const { folder, isSaved } = picked;
  if (!isSaved) await save(cluster, folder);
  const client = cluster.client?.length ? ['--', ...cluster.client] : [];
  const args = commandOfCluster({ starts: cluster.start, client });
  return { name: cluster.name, kind: 'cluster', args, cwd: resolve(pathOf(folder.uri), cluster.cwd ?? ''), folder };
}

/** Any other program may be only one node or client of a saved cluster. */
export function isWholeSystem(program: Program): boolean {
  return program.kind === 'cluster' || appOfProgram(program) !== undefined;
}

export function hasNodes(overview: Overview | null): boolean {
  return overview?.isAboutMessages === true || overview?.opensInMessages === true;
}

/** Whether a saved cluster runs in the folder of this program. */
export function hasSavedCluster({ folder, cwd }: Program): boolean {
  if (clustersOfProject(cwd, '').length > 0) return true;
  return folder !== undefined && savedClusters(folder).some((cluster) => resolve(pathOf(folder.uri), cluster.cwd ?? '') === cwd);
}

/** `cwd`: the path of the project within the workspace folder. */
function clustersOfProject(project: string, cwd: string): readonly ClusterConfiguration[] {
  return parseClusters(settingOfProject(project, 'clusters')).map((cluster) => ({ ...cluster, cwd: posix.join(cwd, cluster.cwd ?? '') }));
}

function savedClusters(folder: vscode.WorkspaceFolder): readonly ClusterConfiguration[] {
  return parseClusters(vscode.workspace.getConfiguration(settingsSection, folder).get('clusters'));
}

async function itemsOf(folder: vscode.WorkspaceFolder, packages: readonly vscode.Uri[]): Promise<readonly ClusterItem[]> {
  const launch = vscode.workspace.getConfiguration('launch', folder);
  const own = packages.filter((file) => vscode.workspace.getWorkspaceFolder(file)?.index === folder.index);
  const cwdOf = (file: vscode.Uri): string => relative(pathOf(folder.uri), pathOf(vscode.Uri.joinPath(file, '..'))).replaceAll('\\', '/');
  const inSubfolders = own.map(cwdOf).flatMap((cwd) => (cwd === '' ? [] : clustersOfProject(resolve(pathOf(folder.uri), cwd), cwd)));
  const saved = [...savedClusters(folder), ...inSubfolders];
  const ofScripts = await Promise.all(own.map(async (file) => clustersOfScripts(await readScripts(file), cwdOf(file))));
  const keyOf = ({ start, cwd = '' }: ClusterConfiguration): string => JSON.stringify([start, cwd]);
  const list = (clusters: readonly ClusterConfiguration[], description: string): readonly ClusterItem[] =>
    clusters
      .filter((cluster) => clusters === saved || !saved.map(keyOf).includes(keyOf(cluster)))
      .map((cluster) => ({
        label: cluster.name,
        description,
        detail: cluster.start.join('  ·  '),
        folder,
        cluster,
        isSaved: clusters === saved,
      }));
  return [
    ...list(saved, vscode.l10n.t('saved')),
    ...list(clustersOfCompounds(launch.get('compounds'), launch.get('configurations')), 'launch.json'),
    ...list(ofScripts.flat(), 'package.json'),
    { label: vscode.l10n.t('New Cluster…'), description: folder.name, alwaysShow: true, folder, cluster: null, isSaved: false },
  ];
}

async function enterCluster(): Promise<ClusterConfiguration | undefined> {
  const start: string[] = [];
  for (;;) {
    const line = await vscode.window.showInputBox({
      prompt: vscode.l10n.t('Enter the command of node {0}. Leave it empty to start the cluster with the nodes so far.', start.length + 1),
      placeHolder: start.at(-1) ?? 'node server.js 1',
      ignoreFocusOut: true,
    });
    if (line === undefined || (line.trim() === '' && start.length === 0)) return undefined;
    if (line.trim() === '') return { name: titleOfSeveral(commandOfCluster({ starts: start, client: [] }), undefined) ?? start[0]!, start };
    start.push(line.trim());
  }
}

/** The cluster also runs if the settings can't be written. */
async function save(cluster: ClusterConfiguration, folder: vscode.WorkspaceFolder): Promise<void> {
  const settings = vscode.workspace.getConfiguration(settingsSection, folder);
  const before = settings.get('clusters');
  await settings
    .update('clusters', [...(Array.isArray(before) ? before : []), cluster], vscode.ConfigurationTarget.WorkspaceFolder)
    .then(undefined, (error: Error) => void vscode.window.showWarningMessage(error.message));
}
