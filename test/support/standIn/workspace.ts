// The workspace of the stand-in for VS Code: its folders on the disk, its settings and its documents.

import { cpSync, existsSync, globSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, extname, join, relative } from 'node:path';
import { createEvents, Range, Uri, values } from './values.ts';

export const root: string = join(import.meta.dirname, '../../..');
export const manifest = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const declared = Object.assign({}, ...[manifest.contributes.configuration].flat().map(({ properties }) => properties));
const languages = { ts: 'typescript', mts: 'typescript', js: 'javascript', mjs: 'javascript', cjs: 'javascript' };

/** `settings` has the values of the user, of the workspace, and of each folder by its path. */
function createConfiguration(settings, folderOf, fire) {
  return (section: string, scope) => {
    const folder = scope && folderOf(scope.uri ?? scope)?.uri.fsPath;
    return {
      get(name: string) {
        const key = `${section}.${name}`;
        return settings[folder]?.[key] ?? settings.workspace[key] ?? settings.user[key] ?? declared[key]?.default;
      },
      async update(name: string, value: unknown, target = values.ConfigurationTarget.Workspace) {
        const key = `${section}.${name}`;
        const layer = settings[[undefined, 'user', 'workspace', folder][target]];
        if (layer === undefined || (section === 'traceConcurrency' && !(key in declared))) throw new Error(`Unable to write ${key}.`);
        if (value === undefined) delete layer[key];
        else layer[key] = value;
        fire('onDidChangeConfiguration', { affectsConfiguration: (start: string) => `${key}.`.startsWith(`${start}.`) });
      },
    };
  };
}

function createDocument(uri: Uri, fire) {
  let unsaved: string | undefined;
  const getText = () => unsaved ?? readFileSync(uri.fsPath, 'utf8');
  const offsetOf = ({ line, character }) =>
    getText()
      .split('\n', line)
      .reduce((sum, text) => sum + text.length + 1, character);
  const document = {
    uri,
    fileName: uri.fsPath,
    languageId: languages[extname(uri.path).slice(1)] ?? 'plaintext',
    getText,
    get isDirty() {
      return unsaved !== undefined;
    },
    get lineCount() {
      return getText().split('\n').length;
    },
    lineAt(lineNumber: number) {
      const text = getText().split('\n')[lineNumber];
      const range = new Range(lineNumber, 0, lineNumber, text.length);
      return { lineNumber, text, range, isEmptyOrWhitespace: text.trim() === '', firstNonWhitespaceCharacterIndex: text.search(/\S|$/) };
    },
    async save() {
      if (unsaved === undefined) return true;
      writeFileSync(uri.fsPath, unsaved);
      unsaved = undefined;
      fire('onDidChangeTextDocument', { document, contentChanges: [] });
      return true;
    },
    edit({ range, text }) {
      unsaved = getText().slice(0, offsetOf(range.start)) + text + getText().slice(offsetOf(range.end));
      fire('onDidChangeTextDocument', { document, contentChanges: [{ range, text }] });
    },
  };
  return document;
}

export function createWorkspace(paths: readonly string[], given: object, isTrusted: boolean) {
  const [events, fire] = createEvents(
    ...['onDidChangeConfiguration', 'onDidChangeTextDocument', 'onDidRenameFiles'],
    ...['onDidGrantWorkspaceTrust', 'onDidChangeWorkspaceFolders'],
  );
  const folders = paths.map((path, index) => ({ uri: Uri.file(path), name: basename(path), index }));
  const folderOf = ({ path }) => folders.find(({ uri }) => `${path}/`.startsWith(`${uri.path}/`));
  const settings = {
    user: { 'workbench.editor.openSideBySideDirection': 'right' },
    workspace: { ...given },
    ...Object.fromEntries(paths.map((path) => [path, {}])),
  };
  const watchers = new Map();
  const textDocuments = [];
  const findDocument = ({ path }) => textDocuments.find(({ uri }) => uri.path === path);

  /** Reports to the watchers of its folder that a file was created or deleted. */
  function noticeFile(path: string) {
    for (const notify of watchers.values()) notify(path);
  }

  const api = {
    ...events,
    isTrusted,
    workspaceFolders: folders.length === 0 ? undefined : folders,
    textDocuments,
    getWorkspaceFolder: folderOf,
    getConfiguration: createConfiguration(settings, folderOf, fire),
    asRelativePath(file) {
      const path = file.path ?? file;
      return folderOf({ path }) === undefined ? path : relative(folderOf({ path }).uri.path, path);
    },
    findFiles: async (include: string, exclude: string) =>
      paths.flatMap((cwd) => globSync(include, { cwd, exclude: [exclude] }).map((path) => Uri.file(join(cwd, path)))),
    async openTextDocument(file) {
      const uri = typeof file === 'string' ? Uri.file(file) : file;
      if (!existsSync(uri.fsPath)) throw new Error(`Unable to read ${uri.fsPath}.`);
      if (findDocument(uri) === undefined) textDocuments.push(createDocument(uri, fire));
      return findDocument(uri);
    },
    save: (uri) => findDocument(uri).save(),
    async applyEdit({ edits: [edit] }) {
      if (edit.uri !== undefined) (await api.openTextDocument(edit.uri)).edit(edit);
      else if (existsSync(edit.newUri.fsPath) && !edit.overwrite) return false;
      else {
        renameSync(edit.oldUri.fsPath, edit.newUri.fsPath);
        fire('onDidRenameFiles', { files: [edit] });
      }
      return true;
    },
    createFileSystemWatcher({ baseUri }, ignoresCreated: boolean, _ignoresChanged: boolean, ignoresDeleted: boolean) {
      const [watcher, notify] = createEvents('onDidCreate', 'onDidDelete');
      watchers.set(watcher, (path: string) => {
        if (dirname(path) === baseUri.fsPath && !(existsSync(path) ? ignoresCreated : ignoresDeleted))
          notify(existsSync(path) ? 'onDidCreate' : 'onDidDelete', Uri.file(path));
      });
      return { ...watcher, dispose: () => watchers.delete(watcher) };
    },
    fs: {
      readFile: async ({ path }) => readFileSync(path),
      writeFile: async ({ path }, bytes) => writeFileSync(path, bytes),
      readDirectory: async ({ path }) => readdirSync(path).map((name) => [name]),
      copy: async (from, to) => cpSync(from.path, to.path),
      delete: async ({ path }, { recursive }) => rmSync(path, { recursive }),
    },
  };

  function grantTrust() {
    api.isTrusted = true;
    fire('onDidGrantWorkspaceTrust');
  }

  return { api, settings, noticeFile, grantTrust };
}
