// A stand-in for the module `vscode`, and what a test can see of its window. The tests in test/support/hostTests also run in VS Code.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createPrompts } from './prompts.ts';
import { createTabs } from './tabs.ts';
import { createEvents, registerIn, values } from './values.ts';
import { createWorkspace, root } from './workspace.ts';

/** Commands of VS Code that are not in `builtIn` are only noted in `executed`. */
function createCommands(builtIn, showView) {
  const [handlers, executed, contexts] = [new Map(), [], {}];
  const api = {
    registerCommand: registerIn(handlers),
    getCommands: async () => [...handlers.keys()],
    async executeCommand(id: string, ...args) {
      if (id === 'setContext') return void Object.assign(contexts, { [args[0].replace('traceConcurrency.', '')]: args[1] });
      executed.push([id, ...args]);
      const handler = handlers.get(id) ?? builtIn[id];
      if (handler !== undefined) return handler(...args);
      if (id.endsWith('.focus')) return showView(id.replace(/\.focus$/, ''));
      if (id.startsWith('traceConcurrency.')) throw new Error(`command '${id}' not found`);
    },
  };
  return { api, executed, contexts };
}

function createLanguages(workspace) {
  const [diagnostics, lenses, actions, hints] = [new Map(), new Map(), new Map(), new Map()];
  const listDiagnostics = () => [...diagnostics].flatMap(([uri, list]) => (list === undefined ? [] : [[values.Uri.parse(uri), list]]));
  const api = {
    createDiagnosticCollection: () => ({
      set(entries) {
        for (const [uri, list] of entries) diagnostics.set(String(uri), list);
      },
      [Symbol.iterator]: () => listDiagnostics().values(),
      dispose: () => diagnostics.clear(),
    }),
    getDiagnostics: (uri) => (uri === undefined ? listDiagnostics() : (diagnostics.get(String(uri)) ?? [])),
    registerCodeLensProvider: registerIn(lenses),
    registerCodeActionsProvider: registerIn(actions),
    registerInlayHintsProvider: registerIn(hints),
  };
  const provide = (providers, method: string) => async (uri, range) => {
    const document = await workspace.openTextDocument(uri);
    const matches = ({ scheme, language = document.languageId }) => scheme === uri.scheme && language === document.languageId;
    // VS Code asks the newest provider first.
    return [...providers]
      .reverse()
      .flatMap(([selector, provider]) => ([selector].flat().some(matches) ? provider[method](document, range) : []));
  };
  const commands = {
    'vscode.executeCodeLensProvider': provide(lenses, 'provideCodeLenses'),
    'vscode.executeCodeActionProvider': provide(actions, 'provideCodeActions'),
    'vscode.executeInlayHintProvider': provide(hints, 'provideInlayHints'),
  };
  return { api, commands };
}

/** A session starts no debugger. That of an inline adapter has it as `adapter`. */
function createDebug() {
  const [events, fire] = createEvents(
    ...['onDidStartDebugSession', 'onDidTerminateDebugSession', 'onDidChangeActiveDebugSession', 'onDidChangeActiveStackItem'],
  );
  const [providers, trackers, adapters, sessions] = [new Map(), new Map(), new Map(), []];
  async function resolve(folder, given) {
    const own = (await providers.get(given.type)?.resolveDebugConfiguration?.(folder, given)) ?? given;
    // js-debug replaces this type.
    const config = own.type === 'node' ? { ...own, type: 'pwa-node' } : own;
    return providers.has(config.type)
      ? providers.get(config.type).resolveDebugConfigurationWithSubstitutedVariables(folder, config)
      : config;
  }
  const api = {
    ...events,
    breakpoints: [],
    addBreakpoints: (added) => api.breakpoints.push(...added),
    removeBreakpoints: (removed) => Object.assign(api, { breakpoints: api.breakpoints.filter((each) => !removed.includes(each)) }),
    registerDebugConfigurationProvider: registerIn(providers),
    registerDebugAdapterTrackerFactory: registerIn(trackers),
    registerDebugAdapterDescriptorFactory: registerIn(adapters),
    async startDebugging(folder, given) {
      const configuration = await resolve(folder, given);
      if (configuration == null) return false;
      const session = { id: `session${sessions.length}`, type: configuration.type, configuration };
      session.adapter = (await adapters.get(session.type)?.createDebugAdapterDescriptor(session))?.implementation;
      sessions.push(session);
      api.activeDebugSession = session;
      fire('onDidStartDebugSession', session);
      fire('onDidChangeActiveDebugSession', session);
      return true;
    },
    async stopDebugging(session) {
      api.activeDebugSession = undefined;
      fire('onDidTerminateDebugSession', session);
      fire('onDidChangeActiveDebugSession');
    },
  };
  return { api, sessions, trackers, fire };
}

/** `onCreate` can start the process of a terminal. */
function createTerminals(onCreate) {
  const [events, fire] = createEvents('onDidStartTerminalShellExecution', 'onDidCloseTerminal');
  const terminals = [];
  function createTerminal(creationOptions = {}) {
    const terminal = {
      creationOptions,
      processId: Promise.resolve(0),
      isShown: false,
      sent: [],
      show: () => Object.assign(terminal, { isShown: true }),
      sendText: (text: string) => terminal.sent.push(text),
      dispose() {
        terminal.exitStatus = {};
        terminal.child?.kill('SIGHUP');
        terminals.splice(0, terminals.length, ...terminals.filter((each) => each !== terminal));
        fire('onDidCloseTerminal', terminal);
      },
      /** Reports output as the shell integration does. */
      print: (chunks) => fire('onDidStartTerminalShellExecution', { terminal, execution: { read: () => chunks } }),
    };
    terminals.push(terminal);
    onCreate(terminal);
    return terminal;
  }
  return { ...events, terminals, createTerminal };
}

/** The parts of the window that only show something. */
function createDisplays() {
  const shown = { statusItems: new Set(), statusMessages: [], trees: new Map(), decorations: new Set(), linkProviders: new Map(), log: [] };
  const note = (text) => shown.log.push(String(text));
  const api = {
    createStatusBarItem(id: string) {
      const hide = () => shown.statusItems.delete(item);
      const item = { id, show: () => shown.statusItems.add(item), hide, dispose: hide };
      return item;
    },
    setStatusBarMessage: (text: string) => shown.statusMessages.push(text),
    createTreeView(id: string, options) {
      const [events, fire] = createEvents('onDidChangeVisibility');
      const tree = {
        ...options,
        ...events,
        selection: [],
        refreshes: 0,
        visible: false,
        show() {
          tree.visible = true;
          fire('onDidChangeVisibility');
        },
        reveal: async (node) => void Object.assign(tree, { selection: [node] }),
        dispose() {},
      };
      options.treeDataProvider.onDidChangeTreeData?.(() => tree.refreshes++);
      return shown.trees.set(id, tree).get(id);
    },
    createTextEditorDecorationType() {
      const type = { dispose: () => shown.decorations.delete(type) };
      shown.decorations.add(type);
      return type;
    },
    registerTerminalLinkProvider: registerIn(shown.linkProviders),
    createOutputChannel: () => ({ info: note, warn: note, error: note, show() {}, dispose() {} }),
  };
  return { api, shown };
}

/** `settings` are those of the workspace. `onPage` gets each webview that loads a page, and `onTerminal` each new terminal. */
export function createStandIn({
  folders = [],
  settings = {},
  isTrusted = true,
  language = 'en',
  onPage = () => {},
  onTerminal = () => {},
} = {}) {
  const { api: workspace, ...files } = createWorkspace(folders, settings, isTrusted);
  const { api: promptApi, ...prompts } = createPrompts();
  const [tabs, languages, debug, displays] = [createTabs(workspace, onPage), createLanguages(workspace), createDebug(), createDisplays()];
  const { api: commands, executed, contexts } = createCommands({ ...tabs.commands, ...languages.commands }, tabs.showView);
  const [tools, servers, extensions, external] = [new Map(), new Map(), new Map(), []];
  const bundle = language === 'en' ? undefined : JSON.parse(readFileSync(join(root, `l10n/bundle.l10n.${language}.json`), 'utf8'));
  const vscode = {
    ...values,
    workspace,
    commands,
    languages: languages.api,
    debug: debug.api,
    window: Object.assign(tabs.api, promptApi, displays.api, createTerminals(onTerminal)),
    l10n: { bundle, t: (text: string, ...parts) => (bundle?.[text] ?? text).replaceAll(/\{(\d)\}/g, (all, at) => parts[at] ?? all) },
    env: {
      language,
      appRoot: '/vscode',
      clipboard: { writeText: (text: string) => external.push(text) },
      openExternal: (uri) => external.push(uri.path),
    },
    extensions: { getExtension: (id: string) => extensions.get(id) },
    lm: {
      registerTool: registerIn(tools),
      registerMcpServerDefinitionProvider: registerIn(servers),
      invokeTool: (name: string, options) => tools.get(name).invoke(options, { onCancellationRequested() {} }),
    },
  };
  return {
    vscode,
    ...files,
    ...prompts,
    ...displays.shown,
    views: tabs.views,
    debug,
    executed,
    contexts,
    tools,
    servers,
    extensions,
    external,
  };
}
