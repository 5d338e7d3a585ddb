// The classes and enums of the stand-in for VS Code, with the members that the extension uses.

import { posix } from 'node:path';

/** A class that only stores the arguments of its constructor under these names. */
function record(...names: string[]) {
  return class {
    constructor(...values: unknown[]) {
      for (const [at, name] of names.entries()) this[name] = values[at];
    }
  };
}

export class Uri extends record('scheme', 'path', 'query') {
  static file = (path: string) => new Uri('file', path, '');
  static from = ({ scheme, path, query = '' }) => new Uri(scheme, path, query);
  static joinPath = ({ scheme, path }, ...parts: string[]) => new Uri(scheme, posix.join(path, ...parts), '');
  static parse(text: string) {
    const [, scheme, path] = /^([\w-]+):(?:\/\/)?(.*)/.exec(text)!;
    return new Uri(scheme, decodeURIComponent(path), '');
  }
  get fsPath() {
    return this.path;
  }
  toString() {
    return `${this.scheme}://${this.path.split('/').map(encodeURIComponent).join('/')}`;
  }
}

export class Position extends record('line', 'character') {
  isAfter(other) {
    return (this.line - other.line || this.character - other.character) > 0;
  }
  translate(lines: number) {
    return new Position(this.line + lines, this.character);
  }
}

export class Range extends record('start', 'end') {
  constructor(...ends) {
    super(...(ends.length === 2 ? ends : [new Position(ends[0], ends[1]), new Position(ends[2], ends[3])]));
  }
  contains(other) {
    return !this.start.isAfter(other.start ?? other) && !(other.end ?? other).isAfter(this.end);
  }
  with(start, end) {
    return new Range(start, end);
  }
}

export class EventEmitter {
  readonly #listeners = new Set<{ listener(value: unknown): unknown }>();
  event = (listener) => {
    const entry = { listener };
    this.#listeners.add(entry);
    return { dispose: () => this.#listeners.delete(entry) };
  };
  fire(value?: unknown) {
    for (const entry of [...this.#listeners]) if (this.#listeners.has(entry)) entry.listener(value);
  }
  dispose() {
    this.#listeners.clear();
  }
}

/** Returns the events of these names as members of the API, and a function that fires one. */
export function createEvents(...names: string[]) {
  const emitters = new Map(names.map((name) => [name, new EventEmitter()]));
  const events = Object.fromEntries(names.map((name) => [name, emitters.get(name)!.event]));
  return [events, (name: string, value?: unknown) => emitters.get(name)!.fire(value)] as const;
}

/** Returns a function of the API that registers a value under a key. */
export function registerIn(map: Map<unknown, unknown>) {
  return (key, value = key) => {
    if (map.has(key)) throw new Error(`${key} is already registered.`);
    map.set(key, value);
    return { dispose: () => map.delete(key) };
  };
}

export const values = {
  Uri,
  Position,
  Range,
  EventEmitter,
  CancellationError: class extends Error {},
  CodeAction: record('title', 'kind'),
  CodeLens: record('range', 'command'),
  DebugAdapterInlineImplementation: record('implementation'),
  DebugStackFrame: record('session', 'threadId', 'frameId'),
  Diagnostic: record('range', 'message', 'severity'),
  DiagnosticRelatedInformation: record('location', 'message'),
  Disposable: {
    from: (...all) => ({
      dispose() {
        for (const each of all) each.dispose();
      },
    }),
  },
  InlayHint: record('position', 'label'),
  InlayHintLabelPart: record('value'),
  LanguageModelTextPart: record('value'),
  LanguageModelToolResult: record('content'),
  Location: class extends record('uri', 'range') {
    constructor(uri, at) {
      super(uri, at instanceof Position ? new Range(at, at) : at);
    }
  },
  MarkdownString: class extends record('value') {
    appendCodeblock(code: string) {
      return Object.assign(this, { value: code });
    }
  },
  McpStdioServerDefinition: record('label', 'command', 'args', 'env', 'version'),
  RelativePattern: record('baseUri', 'pattern'),
  SourceBreakpoint: class extends record('location', 'enabled', 'condition') {
    constructor(location, enabled = true, condition?: string) {
      super(location, enabled, condition);
    }
  },
  TabInputCustom: record('uri', 'viewType'),
  TabInputText: record('uri'),
  ThemeColor: record('id'),
  ThemeIcon: record('id', 'color'),
  TreeItem: record('label', 'collapsibleState'),
  WorkspaceEdit: class {
    edits = [];
    insert(uri, at, text: string) {
      this.edits.push({ uri, range: new Range(at, at), text });
    }
    delete(uri, range) {
      this.edits.push({ uri, range, text: '' });
    }
    renameFile(oldUri, newUri, { overwrite }) {
      this.edits.push({ oldUri, newUri, overwrite });
    }
  },
  CodeActionKind: { QuickFix: 'quickfix' },
  ConfigurationTarget: { Global: 1, Workspace: 2, WorkspaceFolder: 3 },
  DiagnosticSeverity: { Error: 0, Warning: 1, Information: 2 },
  ExtensionMode: { Production: 1 },
  ProgressLocation: { Window: 10, Notification: 15 },
  QuickPickItemKind: { Separator: -1 },
  StatusBarAlignment: { Left: 1 },
  SymbolKind: { Class: 4, Method: 5, Property: 6, Field: 7, Constructor: 8, Function: 11, Variable: 12, Constant: 13 },
  TextEditorRevealType: { InCenterIfOutsideViewport: 2 },
  TreeItemCollapsibleState: { None: 0, Collapsed: 1, Expanded: 2 },
  ViewColumn: { Beside: -2, Active: -1, One: 1, Two: 2 },
};
