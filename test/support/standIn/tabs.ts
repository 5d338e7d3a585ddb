// The editor groups of the stand-in for VS Code, with their text editors, custom editors and webviews.

import { createEvents, EventEmitter, Position, registerIn, type Uri, values } from './values.ts';

const { Active, Beside } = values.ViewColumn;

/** `onLoad` gets the webview whenever its HTML is set. A test plays its page with `send`, `received` and `onMessage`. */
function createWebview(onLoad) {
  const [toExtension, toPage] = [new EventEmitter(), new EventEmitter()];
  let html = '';
  const webview = {
    cspSource: 'http://webview.localhost',
    asWebviewUri: ({ path }) => `http://webview.localhost${path}`,
    get html() {
      return html;
    },
    set html(text) {
      html = text;
      onLoad(webview);
    },
    onDidReceiveMessage: toExtension.event,
    async postMessage(message) {
      webview.received.push(message);
      toPage.fire(message);
    },
    received: [],
    onMessage: toPage.event,
    send: (message) => toExtension.fire(message),
  };
  return webview;
}

export function createTabs(workspace, onLoad) {
  const [events, fire] = createEvents('onDidChangeActiveTextEditor', 'onDidChangeVisibleTextEditors');
  const changed = new EventEmitter();
  const [customEditors, viewProviders, views] = [new Map(), new Map(), new Map()];
  const groups = [];
  const active = () => groups.find(({ isActive }) => isActive);
  const addGroup = () => groups[groups.push({ viewColumn: groups.length + 1, tabs: [], isActive: groups.length === 0 }) - 1];
  addGroup();

  function notify() {
    changed.fire();
    fire('onDidChangeActiveTextEditor');
    fire('onDidChangeVisibleTextEditors');
    for (const { panel } of groups.flatMap(({ tabs }) => tabs)) panel?.fire('onDidChangeViewState');
  }

  /** Shows the tab of `input`, and calls `create` if its group has none. */
  function show(input, { viewColumn = Active, preserveFocus = false, background = false }, create) {
    const column = { [Active]: active().viewColumn, [Beside]: active().viewColumn + 1 }[viewColumn] ?? viewColumn;
    const group = groups[column - 1] ?? addGroup();
    let tab = group.tabs.find((each) => JSON.stringify(each.input) === JSON.stringify(input));
    if (tab === undefined) {
      tab = { input, group, isPinned: false };
      group.tabs.push(Object.assign(tab, create(tab)));
    }
    if (!background || group.activeTab === undefined) group.activeTab = tab;
    if (!preserveFocus) for (const each of groups) each.isActive = each === group;
    notify();
    return tab;
  }

  async function close(tabs) {
    for (const tab of [tabs].flat().filter((each) => each.group.tabs.includes(each))) {
      const { group } = tab;
      group.tabs = group.tabs.filter((each) => each !== tab);
      if (group.activeTab === tab) group.activeTab = group.tabs.at(-1);
      if (group.tabs.length === 0 && groups.length > 1) groups.splice(groups.indexOf(group), 1);
      for (const [at, each] of groups.entries()) each.viewColumn = at + 1;
      if (active() === undefined) groups[0].isActive = true;
      tab.panel?.fire('onDidDispose');
      tab.document?.dispose();
    }
    notify();
  }

  function createPanel(tab) {
    const [panelEvents, firePanel] = createEvents('onDidDispose', 'onDidChangeViewState');
    return {
      ...panelEvents,
      fire: firePanel,
      webview: createWebview(onLoad),
      get viewColumn() {
        return tab.group.viewColumn;
      },
      get active() {
        return active().activeTab === tab;
      },
      reveal: (viewColumn, preserveFocus) => show(tab.input, { viewColumn, preserveFocus }, () => ({})),
      dispose: () => close(tab),
    };
  }

  async function showTextDocument(target, options = {}) {
    const document = await workspace.openTextDocument(target.uri ?? target);
    const { editor } = show(
      new values.TabInputText(document.uri),
      typeof options === 'number' ? { viewColumn: options } : options,
      (tab) => ({
        editor: {
          document,
          selection: { active: new Position(0, 0) },
          get viewColumn() {
            return tab.group.viewColumn;
          },
          revealRange() {},
          setDecorations: (type, decorations) => Object.assign(type, { [document.fileName]: decorations }),
        },
      }),
    );
    if (options.selection !== undefined) editor.selection = { active: options.selection.start };
    return editor;
  }

  function openWith(uri: Uri, viewType: string, options = {}) {
    const provider = customEditors.get(viewType);
    show(new values.TabInputCustom(uri, viewType), options, (tab) => {
      const [document, panel] = [provider.openCustomDocument(uri), createPanel(tab)];
      provider.resolveCustomEditor(document, panel);
      return { document, panel };
    });
  }

  /** Shows a webview view of the side bar or the panel. */
  function showView(id: string) {
    if (views.has(id) || !viewProviders.has(id)) return;
    const [viewEvents] = createEvents('onDidDispose', 'onDidChangeVisibility');
    views.set(id, { ...viewEvents, webview: createWebview(onLoad), visible: true, show() {} });
    viewProviders.get(id).resolveWebviewView(views.get(id));
  }

  const api = {
    ...events,
    tabGroups: {
      all: groups,
      get activeTabGroup() {
        return active();
      },
      close,
      onDidChangeTabs: changed.event,
      onDidChangeTabGroups: changed.event,
    },
    get activeTextEditor() {
      return active().activeTab?.editor;
    },
    get visibleTextEditors() {
      return groups.flatMap(({ activeTab }) => activeTab?.editor ?? []);
    },
    showTextDocument,
    registerCustomEditorProvider: registerIn(customEditors),
    registerWebviewViewProvider: registerIn(viewProviders),
    createWebviewPanel: (viewType, _title, viewColumn) => show({ viewType }, { viewColumn }, (tab) => ({ panel: createPanel(tab) })).panel,
  };
  const commands = {
    'vscode.open': (uri, options) =>
      uri.path.endsWith('.ctrace') ? openWith(uri, 'traceConcurrency.timeline', options) : showTextDocument(uri, options),
    'vscode.openWith': openWith,
    'vscode.getEditorLayout': () => ({ orientation: 0, groups: groups.map(() => ({ size: 1 })) }),
    'workbench.action.closeAllEditors': () => close(groups.flatMap(({ tabs }) => tabs)),
  };
  return { api, commands, views, showView };
}
