// Gives a timeline the whole window, and restores the side bars, the panel and the editor groups as they were.

import * as vscode from 'vscode';
import { traceOfTab } from './timelineGroups.ts';

/** The result of `vscode.getEditorLayout`. Sizes are pixels along the orientation. */
interface EditorLayout {
  readonly orientation: number;
  readonly groups: readonly { readonly size: number }[];
}

/** The commands that close and toggle each part of the window. */
const parts = {
  panel: ['closePanel', 'togglePanel'],
  sideBar: ['closeSidebar', 'toggleSidebarVisibility'],
  auxiliaryBar: ['closeAuxiliaryBar', 'toggleAuxiliaryBar'],
} as const;
type Part = keyof typeof parts;

interface Maximized {
  readonly closed: readonly Part[];
  readonly layout: EditorLayout;
  readonly groupCount: number;
  readonly listeners: vscode.Disposable;
}

const [horizontal, vertical] = [0, 1];
let maximized: Maximized | null = null;
/** A second click waits for the commands of the first. */
let queue = Promise.resolve();

/** The window is also restored when an editor becomes active that is no timeline, so the timeline of the next run stays maximized. */
export function toggleMaximized(panel: vscode.WebviewPanel): Promise<void> {
  return enqueue(() => (maximized === null ? maximize(panel) : restore()));
}

function enqueue(step: () => Promise<void>): Promise<void> {
  const done = queue.then(step);
  queue = done.catch(() => undefined);
  return done;
}

async function maximize(panel: vscode.WebviewPanel): Promise<void> {
  await activate(panel);
  const layout = await readLayout();
  const closed = await closeParts();
  await orient(layout.orientation);
  const groupCount = vscode.window.tabGroups.all.length;
  if (groupCount > 1) await run('toggleMaximizeEditorGroup');
  const { tabGroups } = vscode.window;
  const check = (): unknown => traceOfTab(tabGroups.activeTabGroup.activeTab) ?? enqueue(restore);
  const listeners = vscode.Disposable.from(tabGroups.onDidChangeTabs(check), tabGroups.onDidChangeTabGroups(check));
  maximized = { closed, layout, groupCount, listeners };
}

async function restore(): Promise<void> {
  if (maximized === null) return;
  const { closed, layout, groupCount, listeners } = maximized;
  maximized = null;
  listeners.dispose();
  // Closed first, because the user may have opened the part since.
  for (const command of closed.flatMap((part) => parts[part])) await run(command);
  if (groupCount > 1 && vscode.window.tabGroups.all.length === groupCount)
    await vscode.commands.executeCommand('vscode.setEditorLayout', layout);
  await run('focusActiveEditorGroup');
}

/** Returns the parts that were open. No API tells that, but the editor area grows when one closes. */
async function closeParts(): Promise<readonly Part[]> {
  const closed: Part[] = [];
  let width = await measure(horizontal);
  const height = await measure(vertical);
  for (const part of Object.keys(parts) as Part[]) {
    await run(parts[part][0]);
    const isHigher = part === 'panel' && (await measure(vertical)) > height;
    const before = width;
    width = await measure(horizontal);
    if (isHigher || width > before) closed.push(part);
  }
  return closed;
}

/** The layout tells only one dimension of the editor area, so it is turned for the other. */
async function measure(orientation: number): Promise<number> {
  await orient(orientation);
  return (await readLayout()).groups.reduce((sum, { size }) => sum + size, 0);
}

async function orient(orientation: number): Promise<void> {
  if ((await readLayout()).orientation !== orientation) await run('toggleEditorGroupLayout');
}

export async function areGroupsSideBySide(): Promise<boolean> {
  const layout = await readLayout();
  return layout.orientation === horizontal && layout.groups.length === vscode.window.tabGroups.all.length;
}

function readLayout(): Thenable<EditorLayout> {
  return vscode.commands.executeCommand<EditorLayout>('vscode.getEditorLayout');
}

function run(action: string): Thenable<unknown> {
  return vscode.commands.executeCommand(`workbench.action.${action}`);
}

/** VS Code notices a click in a webview only after a delay. */
function activate(panel: vscode.WebviewPanel): Promise<void> {
  if (panel.active) return Promise.resolve();
  return new Promise((resolve) => {
    const listener = panel.onDidChangeViewState(() => {
      if (!panel.active) return;
      listener.dispose();
      resolve();
    });
    panel.reveal(panel.viewColumn);
  });
}
