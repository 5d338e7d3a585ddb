// Activates the built extension in a stand-in for VS Code, on a copy of test/fixtures/workspace.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join, resolve } from 'node:path';
import { expect, onTestFinished, vi } from 'vitest';
import { connect } from '../../../src/protocol/channel.ts';
import { unpackNumbers } from '../../../src/protocol/jsonNumbers.ts';
import { addStoredRun, newProjectPath } from '../vscode/stored.ts';
import { loadExtension } from './loadExtension.ts';
import { playRun } from './playedRun.ts';
import { until } from './prompts.ts';
import { createStandIn } from './standIn.ts';
import { manifest, root } from './workspace.ts';

/** Creates a folder for this test, with the programs of the stored traces and these further files. */
export function makeProject(files = {}, onEnd = onTestFinished) {
  const folder = newProjectPath();
  for (const source of ['workspace', 'editor/programs']) cpSync(join(root, 'test/fixtures', source), folder, { recursive: true });
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
  onEnd(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  return folder;
}

/** Sets an environment variable for this test. */
export function useVariable(name: string, value: string) {
  vi.stubEnv(name, value);
  onTestFinished(() => void vi.unstubAllEnvs());
}

/** Replaces npm by a shell script for this test. */
export function useNpm(script: string) {
  useVariable('PATH', `${makeProject({ npm: `#!/bin/sh\n${script}` })}:${process.env.PATH}`);
}

function createMemento(stored: Map<string, unknown>) {
  return { get: (key: string, fallback) => stored.get(key) ?? fallback, update: async (key: string, value) => void stored.set(key, value) };
}

function createContext({ Uri }, storage: string, state) {
  const variables = {};
  return {
    subscriptions: [],
    extension: { packageJSON: manifest },
    extensionMode: 1,
    extensionPath: root,
    extensionUri: Uri.file(root),
    asAbsolutePath: (path: string) => join(root, path),
    storageUri: Uri.file(join(storage, 'workspace')),
    globalStorageUri: Uri.file(join(storage, 'global')),
    workspaceState: createMemento(state.workspace),
    globalState: createMemento(state.global),
    environmentVariableCollection: {
      variables,
      prepend: (name: string, value: string) => Object.assign(variables, { [name]: value }),
      clear: () => delete variables.NODE_OPTIONS,
    },
  };
}

/** Plays the script of a timeline: it reports that it is ready, and answers each request to show something with `matches`. */
function playTimeline(webview) {
  if (!webview.html.includes('timeline.js')) return;
  setImmediate(() => webview.send({ kind: 'ready', heightPx: 200, windowHeightPx: 700 }));
  if (webview.matches !== undefined) return;
  webview.matches = { at: 1, total: 2 };
  webview.onMessage(({ kind, id }) => kind === 'show' && setImmediate(() => webview.send({ kind: 'shown', id, ...webview.matches })));
  /** Waits for a message of this kind, and returns the newest one. */
  webview.last = (kind: string) => until(() => webview.received.findLast((message) => message.kind === kind));
  let channels = 0;
  /** Opens the source from which the page reads its trace. */
  webview.read = async () => {
    const channel = ++channels;
    await webview.last('opened');
    const source = connect({
      post: (message) => webview.send({ kind: 'request', channel, message }),
      listen: (listener) => webview.onMessage((each) => each.channel === channel && listener(unpackNumbers(each.message))),
    });
    await source.open(new ArrayBuffer(0));
    return source;
  };
}

function startProcess(terminal) {
  const { shellPath, shellArgs, cwd, env } = terminal.creationOptions;
  terminal.child = spawn(shellPath, shellArgs, { cwd, env: { ...process.env, ...env }, stdio: 'ignore' });
  return once(terminal.child, 'exit');
}

/**
 * The window closes at the end of the test, which fails if it has shown an error that the test has not looked at.
 * `settings` lack the prefix of the extension. Unless `isLive`, runs and searches start no process, and the test plays them.
 * With the `folders` and the `state` of an earlier window, it is that window after a reload.
 */
export function openWindow({ files, settings = {}, isLive = false, onEnd = onTestFinished, state: given, ...options } = {}) {
  const folders = options.folders ?? [makeProject(files, onEnd)];
  const state = given ?? { global: new Map([['walkthroughOpened', true]]), workspace: new Map() };
  const [storage, exits] = [join(mkdtempSync(join(tmpdir(), 'storage-')), `${manifest.publisher}.${manifest.name}`), []];
  const standIn = createStandIn({
    onPage: playTimeline,
    onTerminal: (terminal) => isLive && exits.push(startProcess(terminal)),
    ...options,
    folders,
    settings: Object.fromEntries(Object.entries(settings).map(([name, value]) => [`traceConcurrency.${name}`, value])),
  });
  const { vscode } = standIn;
  const { activate, unload, ...loaded } = loadExtension(vscode, { isLive, versionOf: options.versionOf });
  const context = createContext(vscode, storage, state);
  const deactivate = () => vscode.Disposable.from(...context.subscriptions.splice(0)).dispose();
  onEnd(async () => {
    const errors = standIn.unseen.filter(({ kind }) => kind === 'error').map(({ text }) => text);
    await vscode.commands.executeCommand('workbench.action.closeAllEditors');
    if (context.subscriptions.length > 0) await vscode.commands.executeCommand('traceConcurrency.closeTimelinePanel');
    deactivate();
    await Promise.all(exits);
    unload();
    rmSync(dirname(storage), { recursive: true, force: true, maxRetries: 5 });
    expect(errors).toEqual([]);
  });
  activate(context);
  const window = { ...standIn, ...loaded, folders, folder: folders[0], state, storage, context, deactivate };
  return { ...window, ...actionsIn(window), ...sightsIn(window) };
}

function actionsIn({ vscode, folder, played }) {
  const uri = (name: string) => vscode.Uri.file(resolve(folder, name));
  const execute = (id: string, ...args) => vscode.commands.executeCommand(`traceConcurrency.${id}`, ...args);
  const taken = new Set();
  /** Waits for the next run in a terminal. */
  async function nextRun() {
    const terminal = await until(() => vscode.window.terminals.find((each) => !taken.has(each) && each.creationOptions.shellArgs));
    taken.add(terminal);
    return playRun(terminal);
  }
  return {
    uri,
    execute,
    nextRun,
    path: (name: string) => resolve(folder, name),
    /** Runs the command of a lens, a row or an item of the status bar. */
    click: ({ command }) => vscode.commands.executeCommand(command.command ?? command, ...(command.arguments ?? [])),
    configure: (name: string, value) => vscode.workspace.getConfiguration('traceConcurrency').update(name, value),
    /** Opens a source file. The line of the cursor counts from 1. */
    edit: (name: string, line = 1, column = 0) =>
      vscode.window.showTextDocument(uri(name), { viewColumn: 1, selection: new vscode.Range(line - 1, column, line - 1, column) }),
    startRun: (name: string) => execute('runCurrentFile', uri(name)).then(nextRun),
    /** Waits for the next start of `explore` or `replay`. */
    nextProcess: () => until(() => played.shift()),
  };
}

function sightsIn({ vscode, folder, statusItems, trees, views, executed, contexts }) {
  const allTabs = () => vscode.window.tabGroups.all.flatMap(({ tabs }) => tabs);
  const findTab = (name: string) => allTabs().findLast(({ input }) => input.viewType && input.uri?.path.includes(name));
  const panelView = () => (contexts.timelineInPanel ? views.get('traceConcurrency.timelinePanel') : undefined);
  return {
    findTab,
    /** The file names of the tabs in each editor group. */
    tabs: () => vscode.window.tabGroups.all.map(({ tabs }) => tabs.map(({ input }) => basename(input.uri.path))),
    /** Waits for the tab of a trace whose path contains `name`, and returns its webview. Without a name, the panel counts too. */
    timeline: (name?: string) => until(() => findTab(name ?? '.ctrace')?.panel.webview ?? (name === undefined && panelView()?.webview)),
    panelView,
    /** The page with the result of a search: its text, its links and buttons, and a click on one of them. */
    result: () => pageOf(views.get('traceConcurrency.result'), vscode),
    /** The same for the view Trace Comparison. Undefined until it is shown. */
    comparison: () => pageOf(views.get('traceConcurrency.comparison'), vscode),
    status: () => [...statusItems].map(({ text }) => text),
    statusItem: (text: string) => until(() => [...statusItems].find((item) => item.text.includes(text))),
    /** The rows of a tree view below `parent`, each with its `node`. */
    rows(view = 'runs', parent?: object) {
      const provider = trees.get(`traceConcurrency.${view}`).treeDataProvider;
      return provider.getChildren(parent).map((node) => ({ ...provider.getTreeItem(node), node }));
    },
    problems: (name: string) =>
      vscode.languages
        .getDiagnostics(vscode.Uri.file(resolve(folder, name)))
        .map(({ range, message }) => `${range.start.line + 1} ${message}`),
    cursor() {
      const { document, selection } = vscode.window.activeTextEditor;
      return `${basename(document.fileName)}:${selection.active.line + 1}`;
    },
    /** The arguments of each call of a command. */
    calls: (id: string) => executed.filter(([each]) => each === id).map(([, ...args]) => args),
  };
}

/** Opens a window that shows the timeline of a stored trace. `page` is its webview. */
export async function openStored(name: string, options = {}, changes = {}) {
  const window = openWindow(options);
  const file = addStoredRun(window.folder, name, changes);
  await window.vscode.commands.executeCommand('vscode.open', window.uri(file));
  const page = await window.timeline();
  await page.last?.('opened');
  return { ...window, file, page };
}

/** The text and the links of a webview without a script. */
function pageOf(view, vscode) {
  if (view === undefined) return undefined;
  const { html, options } = view.webview;
  const links = [...html.matchAll(/href="command:([\w.]+)\??(.*?)">(.*?)</g)];
  function follow([, id, query]) {
    expect(options.enableCommandUris).toContain(id);
    return vscode.commands.executeCommand(id, ...JSON.parse(decodeURIComponent(query) || '[]'));
  }
  return {
    links: links.map((link) => ({ label: link[3], click: () => follow(link) })),
    text: html
      .replace(/<style>.*<\/style>/s, '')
      .replaceAll(/<.*?>/g, '')
      .replaceAll('&#34;', '"')
      .trim(),
    click: (label: string) => follow(links.find((link) => link[3].includes(label))),
  };
}
