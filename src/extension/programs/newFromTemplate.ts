// The command New from Template: creates a project, opens it and runs it, while its dependencies are installed.

import { homedir } from 'node:os';
import { join } from 'node:path';
import * as vscode from 'vscode';
import { findInstalledNode } from '../../host/nodes/installedNodes.ts';
import { withNodeOnPath } from '../../host/nodes/nodeOnPath.ts';
import { findOnPath } from '../../host/system/commands.ts';
import { readCatalog, type Template } from '../../scaffold/catalog.ts';
import { createProject } from '../../scaffold/createProject.ts';
import { installDependencies } from '../../scaffold/installDependencies.ts';
import { type NameProblem, nameProblem } from '../../scaffold/projectName.ts';
import { translatable } from '../../text/translate.ts';
import { withCancelableProgress } from '../cancelableProgress.ts';
import { pathOf } from '../pathOf.ts';
import { type Program, programOfApp } from '../program.ts';
import { includeFolder } from '../workspaceFile.ts';
import { pickTemplate } from './templateGallery.ts';

/**
 * Returns the program to run; undefined if the user cancels, or it cannot run.
 * @param dist - the folder with the built bundles
 * @param id - the template that a link names. Otherwise, the user selects one.
 */
export async function newFromTemplate(dist: string, id: unknown): Promise<Program | undefined> {
  const catalog = readCatalog(join(dist, 'templates.json'));
  const template = catalog.find((each) => each.id === id) ?? (await pickTemplate(catalog));
  const parent = template && (await pickParent(template));
  const name = parent && (await askName(template, parent));
  if (!template || !parent || !name) return undefined;
  const project = createProject(template, join(pathOf(parent), name), name);
  includeFolder(project);
  // Completes the step of this template in the walkthrough of the labs.
  await vscode.commands.executeCommand('setContext', `traceConcurrency.created.${template.id}`, true);
  const installed = installWithProgress(project, name);
  await openProject(project, template);
  void installed.then((isInstalled) => (isInstalled ? reloadTypes() : undefined));
  void offerToOpen(project, name, installed);
  if (!vscode.workspace.isTrusted) return undefined;
  if (needsPackages(template) && !(await installed))
    return void vscode.window.showWarningMessage(vscode.l10n.t('{0} needs its packages. Run npm install in its folder.', name));
  return programOfApp({ program: join(project, template.start), cwd: project });
}

async function pickParent({ title }: Template): Promise<vscode.Uri | undefined> {
  const defaultUri = vscode.workspace.workspaceFolders?.[0]?.uri ?? vscode.Uri.file(homedir());
  const options = { canSelectFiles: false, canSelectFolders: true, defaultUri, openLabel: vscode.l10n.t('Create Here') };
  return (
    await vscode.window.showOpenDialog({ ...options, title: vscode.l10n.t('Select the folder for the new project: {0}', title) })
  )?.[0];
}

async function askName({ id }: Template, parent: vscode.Uri): Promise<string | undefined> {
  const taken = new Set((await vscode.workspace.fs.readDirectory(parent)).map(([name]) => name));
  const isFree = (name: string): boolean => !taken.has(name);
  const value = [id, ...Array.from({ length: 99 }, (_, index) => `${id}-${index + 2}`)].find(isFree);
  return vscode.window.showInputBox({
    prompt: vscode.l10n.t('Name of the new project'),
    ...(value === undefined ? {} : { value }),
    validateInput(name) {
      const problem = nameProblem(name);
      if (problem !== null) return vscode.l10n.t(nameProblems[problem]);
      return isFree(name) ? null : vscode.l10n.t('{0} already exists in this folder.', name);
    },
  });
}

const nameProblems: Readonly<Record<NameProblem, string>> = {
  empty: translatable('Enter a name.'),
  tooLong: translatable('The name must not exceed 214 characters.'),
  reserved: translatable('This name is reserved.'),
  characters: translatable('Use lowercase letters, digits, hyphens, dots and underscores.'),
};

/** Returns whether the dependencies are installed. A failure is shown and leaves the project usable. */
async function installWithProgress(project: string, name: string): Promise<boolean> {
  const title = vscode.l10n.t('Installing the dependencies of {0}', name);
  try {
    // npm is beside Node.js, which may not be on the editor's PATH.
    const node = findOnPath('npm', process.env).length > 0 ? null : await findInstalledNode(null, process.env);
    const environment = node === null ? process.env : withNodeOnPath(node.path, process.env);
    return await withCancelableProgress(title, (signal) => installDependencies(project, signal, () => {}, environment));
  } catch (error) {
    void vscode.window.showWarningMessage(
      vscode.l10n.t('{0} Run npm install in the project when the cause is resolved.', (error as Error).message),
    );
    return false;
  }
}

/** A lab is read first, so its README is in front. Any other template shows the program that the user edits. */
async function openProject(project: string, { firstFile, files }: Template): Promise<void> {
  const readme = files.find(({ path }) => path === `README.${vscode.env.language}.md`)?.path ?? 'README.md';
  const showFile = (): Thenable<unknown> => vscode.window.showTextDocument(vscode.Uri.file(join(project, firstFile)), { preview: false });
  await showFile();
  await vscode.commands.executeCommand('markdown.showPreview', vscode.Uri.file(join(project, readme)));
  if (firstFile.startsWith('app/')) await showFile();
}

/** TypeScript has read the project before its types were installed, and would keep reporting that they are missing. */
async function reloadTypes(): Promise<void> {
  if (vscode.extensions.getExtension('vscode.typescript-language-features')?.isActive)
    await vscode.commands.executeCommand('typescript.restartTsServer');
}

async function offerToOpen(project: string, name: string, installed: Promise<boolean>): Promise<void> {
  const openFolder = vscode.l10n.t('Open Folder');
  if ((await vscode.window.showInformationMessage(vscode.l10n.t('{0} was created.', name), openFolder)) !== openFolder) return;
  // A new folder restarts the extension, which would cut the installation off.
  await installed;
  await vscode.commands.executeCommand('vscode.openFolder', vscode.Uri.file(project));
}

function needsPackages({ files }: Template): boolean {
  return 'dependencies' in (JSON.parse(files.find(({ path }) => path === 'package.json')!.content) as object);
}
