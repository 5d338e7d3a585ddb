// One VS Code window with the packaged extension, shared by all test files that need no special server.

import { randomUUID } from 'node:crypto';
import { cpSync, mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'vitest';
import { type FirstSight, installInWindow } from './installInWindow.ts';
import { findProcesses } from './processes.ts';
import { root } from './server.ts';
import { newProjectPath } from './stored.ts';
import { waitFor } from './waitFor.ts';
import { openWorkbench, type Workbench } from './workbench.ts';

/** The folder that the shared window has opened. */
export const workspace: string = newProjectPath();
const settingsFile = join(workspace, '.vscode/settings.json');

/** Settings for a test that does not look at the timeline of its runs, which costs more than the run itself. */
export const withoutTimeline = { 'traceConcurrency.openTimeline': 'never' };

let firstSight: FirstSight;

const resetCommands = [
  'workbench.action.debug.stop',
  'workbench.action.terminal.killAll',
  'workbench.action.closeAllEditors',
  'traceConcurrency.closeTimelinePanel',
  'workbench.action.closePanel',
  'workbench.action.closeAuxiliaryBar',
  'workbench.debug.viewlet.action.removeAllBreakpoints',
  'traceConcurrency.clearFindings',
  'traceConcurrency.closeComparison',
  'traceConcurrency.closeResult',
  'traceConcurrency.refreshRuns',
  'notifications.clearAll',
  'workbench.files.action.focusFilesExplorer',
  'workbench.files.action.collapseExplorerFolders',
];

// biome-ignore lint/correctness/noEmptyPattern: vitest reads the dependencies of a fixture from this pattern.
const hooks = test.extend('workbench', { scope: 'worker' }, async ({}, { onCleanup }) => {
  restoreFiles();
  writeFileSync(settingsFile, '{}');
  // A heap snapshot would cost up to 2 s for each program that is stopped. secondWindow.test.ts turns it on.
  // The timings would start another reader for each trace.
  const settings = {
    'workbench.colorTheme': 'Dark Modern',
    'traceConcurrency.heapSnapshot': false,
    'traceConcurrency.timingsInSource': false,
  };
  const workbench = await openWorkbench(workspace, { opensWalkthrough: true, settings });
  onCleanup(async () => {
    await workbench.stop();
    rmSync(workspace, { recursive: true, force: true });
  });
  firstSight = await installInWindow(workbench, 'report.ts');
  await resetWindow(workbench);
  return workbench;
});

/**
 * Calls `prepare` with the shared window before the tests of this file. Call it at the top level of the file.
 * The window has no editors, terminals, breakpoints or runs, and {@link workspace} has the files of test/fixtures/workspace.
 */
export function useSharedWorkbench(prepare: (workbench: Workbench, firstSight: FirstSight) => void | Promise<void>): void {
  let shared: Workbench;
  hooks.beforeAll(({ workbench }) => {
    shared = workbench;
    return prepare(workbench, firstSight);
  });
  hooks.beforeEach(({ task, onTestFailed }) =>
    onTestFailed(async () => {
      await shared.recordFailure(task.name);
      // A dialog that stays open would fail the next tests too.
      await shared.page.keyboard.press('Escape');
    }),
  );
  hooks.afterAll(({ workbench }) => resetWorkbench(workbench));
}

export interface DebugWindow {
  readonly workbench: Workbench;
  /** Its own copy of test/fixtures/workspace. */
  readonly workspace: string;
  close(): Promise<void>;
}

/**
 * Opens a new folder in a new window of the shared server, for one debug session. A window remembers the breakpoints, the chosen debugger,
 * the expanded scopes and the focus of its earlier sessions, and ignores F5 while the last one ends.
 */
export async function openDebugWindow(shared: Workbench, settings: Readonly<Record<string, unknown>> = {}): Promise<DebugWindow> {
  const folder = newProjectPath();
  cpSync(join(root, 'test/fixtures/workspace'), folder, { recursive: true });
  mkdirSync(join(folder, '.vscode'), { recursive: true });
  writeFileSync(join(folder, '.vscode/settings.json'), JSON.stringify(settings));
  const workbench = await shared.openWorkspace(folder);
  await workbench.evaluate(
    async ({ extensions }) => void (await extensions.getExtension('trace-concurrency.trace-concurrency')!.activate()),
  );

  async function close(): Promise<void> {
    await workbench.evaluate(({ debug }) => debug.stopDebugging());
    await workbench.execute('workbench.action.terminal.killAll');
    await waitForRunsToEnd(workbench);
    await workbench.page.close();
    await shared.page.bringToFront();
    rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
  }
  return { workbench, workspace: folder, close };
}

/** Replaces the settings of the workspace, and waits until they have reached the extensions. */
export async function configure(workbench: Workbench, settings: Readonly<Record<string, unknown>>): Promise<void> {
  const title = randomUUID();
  writeFileSync(settingsFile, JSON.stringify({ ...settings, 'window.title': title }));
  const readTitle = (): Promise<unknown> => workbench.evaluate((vscode) => vscode.workspace.getConfiguration('window').get('title'));
  await waitFor(async () => (await readTitle()) === title, 'the settings to apply');
}

export function closeEditors(workbench: Workbench): Promise<void> {
  return workbench.execute('workbench.action.closeAllEditors', 'traceConcurrency.closeTimelinePanel');
}

/** Runs a file of the workspace without opening it. Does not wait for its start. */
export function runFile(workbench: Workbench, name: string, folder: string = workspace): Promise<void> {
  return workbench.evaluate(
    ({ commands, Uri }, path) => void commands.executeCommand('traceConcurrency.runCurrentFile', Uri.file(path)),
    join(folder, name),
  );
}

export async function waitForRunsToEnd(workbench: Workbench): Promise<void> {
  await waitFor(() => findProcesses(workbench.server, 'cli.cjs', '--out').length === 0, 'the runs to end');
  // A debug session outlasts its program, and VS Code ignores F5 until it has ended. `activeDebugSession` can name an ended one.
  await workbench.page.locator('.debug-toolbar').waitFor({ state: 'hidden' });
}

/** Restores the state that {@link useSharedWorkbench} describes. */
async function resetWorkbench(workbench: Workbench): Promise<void> {
  await resetWindow(workbench);
  await waitForRunsToEnd(workbench);
  restoreFiles();
  await configure(workbench, {});
  // A run may open its timeline or a notification when it ends.
  await resetWindow(workbench);
}

/** Closes all editors, terminals and notifications, makes the Runs view read the disk again, and shows the Explorer. */
export async function resetWindow(workbench: Workbench): Promise<void> {
  await workbench.page.keyboard.press('Escape');
  await workbench.execute(...resetCommands);
}

function restoreFiles(): void {
  mkdirSync(join(workspace, '.vscode'), { recursive: true });
  // The settings file stays, because VS Code watches it.
  const paths = [workspace, join(workspace, '.vscode')].flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  for (const path of paths) if (!settingsFile.startsWith(path)) rmSync(path, { recursive: true, force: true, maxRetries: 5 });
  cpSync(join(root, 'test/fixtures/workspace'), workspace, { recursive: true });
}
