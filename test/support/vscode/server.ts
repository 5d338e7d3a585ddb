// Starts an isolated code-server for tests: VS Code with an extension host, its own settings, and only local connections.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, openSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { ensureNode } from '../../../scripts/installing/ensureNodes.mjs';
import { freePort } from '../freePort.ts';

export const root = resolve(import.meta.dirname, '../../..');
const modules = join(root, 'test/packages/vscode/node_modules');
const codeServer = join(modules, 'code-server/out/node/entry.js');
/** The version of Node.js that code-server needs. */
const codeServerMajor = 24;

export interface Server {
  readonly url: string;
  /** Host and port, as in a `vscode-remote` address. */
  readonly authority: string;
  /** Home folder of the server, with settings, state and logs. */
  readonly home: string;
  /** Process id of the server. The extension host and the terminals are its descendants. */
  readonly pid: number;
  stop(): Promise<void>;
}

export interface ServerOptions {
  /** Whether VS Code has only those built-in extensions that the tests need. The others would take most of its CPU time. */
  readonly hasFewExtensions?: boolean;
  /** Those of the few extensions that it lacks too. */
  readonly without?: readonly string[];
  /** Path of a packaged extension to install, or of the folder in which another server has installed it. */
  readonly extension?: string;
  /** Display language, such as `es`. Affects only extensions, because VS Code's own translations are not installed. */
  readonly language?: string;
  readonly settings?: Readonly<Record<string, unknown>>;
  /** Entries of keybindings.json. */
  readonly keybindings?: readonly object[];
  /** Whether the walkthrough opens after an installation. */
  readonly opensWalkthrough?: boolean;
  /** Whether workspace trust is enabled. */
  readonly trust?: boolean;
}

/** Disables notifications and views that would cover the workbench or appear on screenshots. */
const defaultSettings = {
  'chat.disableAIFeatures': true,
  'extensions.autoCheckUpdates': false,
  'extensions.autoUpdate': false,
  'files.simpleDialog.enable': true,
  'git.openRepositoryInParentFolders': 'never',
  'remote.autoForwardPorts': false,
  'security.workspace.trust.banner': 'never',
  'telemetry.telemetryLevel': 'off',
  'typescript.validate.enable': false,
  'terminal.integrated.enablePersistentSessions': true,
  'update.mode': 'none',
  'workbench.secondarySideBar.defaultVisibility': 'hidden',
  'workbench.startupEditor': 'none',
  'workbench.tips.enabled': false,
};

/**
 * VS Code has other defaults for these in a browser. With Auto Save, no test would notice a run that ignores unsaved edits.
 * The theme also differs, and tests choose it themselves.
 */
const desktopDefaults = {
  'files.autoSave': 'off',
  'window.confirmBeforeClose': 'never',
  'window.menuBarVisibility': 'classic',
};

const neededExtensions = [
  'javascript',
  'json',
  'markdown-basics',
  'markdown-language-features',
  'ms-vscode.js-debug',
  'theme-defaults',
  'theme-seti',
  'typescript-basics',
];

const startMs = 180_000;

/** Starts a server and waits until it responds. @throws Error with the server's log after three minutes */
export async function startServer(options: ServerOptions = {}): Promise<Server> {
  const home = mkdtempSync(join(tmpdir(), 'vscode-under-test-'));
  const port = await freePort();
  const userFolder = join(home, 'data', 'User');
  mkdirSync(userFolder, { recursive: true });
  writeFileSync(
    join(userFolder, 'settings.json'),
    JSON.stringify({ ...desktopDefaults, ...defaultSettings, ...options.settings }, null, 2),
  );
  writeFileSync(join(userFolder, 'keybindings.json'), JSON.stringify(options.keybindings ?? []));
  // A remote window ignores this setting in the user's file.
  const machineSettings = { 'workbench.welcomePage.walkthroughs.openOnInstall': options.opensWalkthrough === true };
  mkdirSync(join(home, 'data', 'Machine'));
  writeFileSync(join(home, 'data', 'Machine', 'settings.json'), JSON.stringify(machineSettings));
  if (options.language !== undefined) writeLanguagePack(join(home, 'data'), options.language);
  if (options.hasFewExtensions === true) linkNeededExtensions(builtInFolderOf(home), options.without ?? []);
  const { extension } = options;
  if (extension?.endsWith('.vsix')) installExtension(home, extension);
  else if (extension !== undefined) cpSync(extension, join(home, 'extensions', basename(extension)), { recursive: true });
  const log = join(home, 'server.log');
  const output = openSync(log, 'w');
  const child = spawn(ensureNode(codeServerMajor), [codeServer, ...serverArguments(home, port, options)], {
    stdio: ['ignore', output, output],
    // A separate process group, so that the extension host and the terminals can be killed together with the server.
    detached: true,
    env: environmentIn(home),
  });
  const url = `http://127.0.0.1:${port}`;
  const stop = async (): Promise<void> => {
    await killProcessGroup(child);
    rmSync(home, { recursive: true, force: true, maxRetries: 5, retryDelay: 200 });
  };
  if (await waitUntilReady(`${url}/healthz`, startMs)) return { url, authority: `127.0.0.1:${port}`, home, pid: child.pid!, stop };
  const logText = readFileSync(log, 'utf8');
  await stop();
  throw new Error(`code-server did not respond:\n${logText}`);
}

export function installedFolderOf({ home }: Server): string {
  const extensions = join(home, 'extensions');
  return join(extensions, readdirSync(extensions).find((name) => name.startsWith('trace-concurrency'))!);
}

function serverArguments(home: string, port: number, { trust, language, hasFewExtensions }: ServerOptions): readonly string[] {
  return [
    ...['--config', join(home, 'config.yaml'), '--bind-addr', `127.0.0.1:${port}`, '--auth', 'none'],
    ...['--disable-telemetry', '--disable-update-check', '--disable-getting-started-override', '--disable-proxy', '--ignore-last-opened'],
    ...['--vscode-option', 'disable-websocket-compression'],
    ...(trust === true ? [] : ['--disable-workspace-trust']),
    ...(hasFewExtensions === true ? ['--vscode-option', `builtin-extensions-dir=${builtInFolderOf(home)}`] : []),
    ...(language === undefined ? [] : ['--locale', language]),
    ...foldersIn(home),
  ];
}

function foldersIn(home: string): readonly string[] {
  return ['--user-data-dir', join(home, 'data'), '--extensions-dir', join(home, 'extensions')];
}

function builtInFolderOf(home: string): string {
  return join(home, 'built-in');
}

function linkNeededExtensions(folder: string, without: readonly string[]): void {
  mkdirSync(folder);
  for (const name of neededExtensions.filter((each) => !without.includes(each)))
    symlinkSync(join(modules, 'code-server/lib/vscode/extensions', name), join(folder, name));
  for (const name of ['driver', 'testController']) symlinkSync(join(root, 'test/fixtures', name), join(folder, name));
}

/** Registers an empty language pack, because VS Code ignores a display language without one. */
function writeLanguagePack(dataFolder: string, language: string): void {
  const texts = join(dataFolder, `${language}.json`);
  writeFileSync(texts, JSON.stringify({ version: '1.0.0', contents: {} }));
  const extensions = [{ extensionIdentifier: { id: `test.language-pack-${language}` }, version: '1.0.0' }];
  const pack = { hash: language, extensions, translations: { vscode: texts }, label: language };
  writeFileSync(join(dataFolder, 'languagepacks.json'), JSON.stringify({ [language]: pack }));
}

function environmentIn(home: string): NodeJS.ProcessEnv {
  // Programs that run in VS Code inherit the environment, so remove what vitest has set.
  const { NODE_OPTIONS: _, VITEST: _vitest, ...env } = process.env;
  return {
    ...env,
    HOME: home,
    XDG_CONFIG_HOME: home,
    XDG_DATA_HOME: home,
    XDG_CACHE_HOME: home,
    // Prevents npm from asking its registry for a newer version.
    npm_config_update_notifier: 'false',
  };
}

async function waitUntilReady(url: string, forMs: number): Promise<boolean> {
  const deadline = performance.now() + forMs;
  while (performance.now() < deadline) {
    const response = await fetch(url).catch(() => null);
    if (response?.ok) return true;
    await new Promise((resume) => setTimeout(resume, 50));
  }
  return false;
}

async function killProcessGroup(child: ChildProcess): Promise<void> {
  const ended = child.exitCode !== null ? Promise.resolve() : new Promise((done) => child.once('exit', done));
  signalGroup(child, 'SIGTERM');
  await Promise.race([ended, new Promise((late) => setTimeout(late, 2000))]);
  signalGroup(child, 'SIGKILL');
}

function signalGroup(child: ChildProcess, signal: NodeJS.Signals): void {
  try {
    if (child.pid !== undefined) process.kill(-child.pid, signal);
  } catch {
    // The process group no longer exists.
  }
}

/** Installs a packaged extension into the server's home folder. */
function installExtension(home: string, vsix: string): void {
  const cliArguments = ['--config', join(home, 'config.yaml'), ...foldersIn(home), '--install-extension', vsix, '--force'];
  const done = spawnSync(ensureNode(codeServerMajor), [codeServer, ...cliArguments], { encoding: 'utf8', env: environmentIn(home) });
  if (done.status !== 0) throw new Error(`installing the extension failed:\n${done.stdout}${done.stderr}`);
}
