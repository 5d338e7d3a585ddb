// Node.js for Windows under Wine 10, in a root folder of its own, with a network that has only a loopback interface. Needs root on Debian.
//
// Wine comes from Debian 13, because Node.js 24 does not start under the Wine 8 of Debian 12. Nothing of it is installed on the machine.

import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import {
  closeSync,
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  openSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, relative, resolve } from 'node:path';
import { installNode } from '../../../scripts/installing/ensureNodes.mjs';
import { findOrInstall } from '../../../scripts/installing/systemPrograms.mjs';

const root = resolve(process.env.WINE_ROOT ?? 'build/wine');
const [wine, server] = ['/usr/lib/wine/wine64', '/usr/lib/wine/wineserver64'];
const nodeFolder = 'Program Files/nodejs';
/** The folder that is `C:\`. */
export const drive: string = join(root, 'prefix/drive_c');

const environment = {
  PATH: process.env.PATH,
  HOME: '/root',
  LC_ALL: 'C.UTF-8',
  NO_COLOR: '1',
  WINEPREFIX: '/prefix',
  WINEDEBUG: '-all',
  WINEDLLOVERRIDES: 'mscoree=;mshtml=',
  WINESERVER: server,
  WINELOADER: wine,
  WINEPATH: toWindows(join(drive, nodeFolder)),
};

export function toWindows(path: string): string {
  return `C:\\${relative(drive, path).replaceAll('/', '\\')}`;
}

/** The command that runs a Linux program inside the root folder. */
function inRoot(cwd: string, command: readonly string[]): readonly [string, ...string[]] {
  const script =
    'for name in proc dev sys; do mount --rbind /$name "$0/$name"; done; cwd=$1; shift; exec unshare --root="$0" --wd="$cwd" "$@"';
  return ['unshare', '--mount', 'sh', '-c', script, root, `/${relative(root, cwd)}`, ...command];
}

function unpackWine(downloads: string): void {
  for (const folder of ['lists/partial', 'archives/partial', 'none']) mkdirSync(join(downloads, folder), { recursive: true });
  const targets = ['indextargets', '--format', '$(REPO_URI)', 'Origin: Debian', 'Label: Debian'];
  const [mirror] = execFileSync('apt-get', targets, { encoding: 'utf8' }).split('\n');
  writeFileSync(join(downloads, 'sources.list'), `deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] ${mirror} trixie main\n`);
  writeFileSync(join(downloads, 'status'), '');
  const folders = {
    'Etc::SourceList': 'sources.list',
    'Etc::SourceParts': 'none',
    'State::Lists': 'lists',
    'State::status': 'status',
    Cache: '',
  };
  const settings = Object.entries(folders).map(([name, path]) => `Dir::${name}=${join(downloads, path)}`);
  const options = ['-qq', ...[...settings, 'Acquire::Languages=none', 'APT::Sandbox::User=root'].flatMap((setting) => ['-o', setting])];
  execFileSync('apt-get', [...options, 'update']);
  // libc-bin has the locale without which file names must be ASCII.
  execFileSync('apt-get', [...options, 'install', '-y', '--download-only', '--no-install-recommends', 'wine64', 'libc-bin']);
  for (const name of readdirSync(join(downloads, 'archives')))
    if (name.endsWith('.deb')) execFileSync('dpkg-deb', ['-x', join(downloads, 'archives', name), root]);
  for (const name of ['proc', 'dev', 'sys', 'tmp', 'root', 'prefix']) mkdirSync(join(root, name), { recursive: true });
  for (const name of ['bin', 'lib', 'lib64', 'sbin']) if (!existsSync(join(root, name))) symlinkSync(`usr/${name}`, join(root, name));
  writeFileSync(join(root, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\n');
  writeFileSync(join(root, 'etc/hosts'), '127.0.0.1 localhost\n');
  // As the installation script of the package does: Wine takes a library with this mark for one of its own.
  const zlib = readFileSync(join(root, 'usr/x86_64-w64-mingw32/lib/zlib1.dll'));
  zlib.fill(0, 64, 96).write('Wine builtin DLL', 64);
  writeFileSync(join(root, 'usr/lib/x86_64-linux-gnu/wine/x86_64-windows/zlib1.dll'), zlib);
}

/** Node.js 24, with the npm of this machine, in the layout of the official installer. */
function copyNode(): void {
  const folder = join(drive, nodeFolder);
  const npm = dirname(dirname(realpathSync(findOrInstall(['npm'], 'npm'))));
  cpSync(npm, join(folder, 'node_modules/npm'), { recursive: true });
  for (const name of ['npm.cmd', 'npx.cmd']) cpSync(join(npm, 'bin', name), join(folder, name));
  cpSync(installNode(24, 'win32-x64'), join(folder, 'node.exe'));
}

/** Downloads what is missing, and starts the server of Wine unless it runs. Returns the function that stops it, with all its programs. */
export function startWine(): () => void {
  if (process.getuid?.() !== 0) throw new Error('Wine gets a root folder and a network of its own, which needs root.');
  findOrInstall(['ip'], 'iproute2');
  const isInstalled = existsSync(join(drive, nodeFolder, 'node.exe'));
  const downloads = `${root}.downloads`;
  if (!isInstalled) unpackWine(downloads);
  // Wine's services would keep an inherited pipe open.
  const quietly = (...[file, ...args]: readonly string[]): number | null =>
    spawnSync(file, args, { env: environment, stdio: 'ignore' }).status;
  // The server creates the sockets of all programs.
  const hasStarted = quietly('unshare', '--net', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh', ...inRoot(root, [server, '-p'])) === 0;
  if (hasStarted) quietly(...inRoot(root, [wine, 'wineboot', '-i']));
  if (!isInstalled) copyNode();
  rmSync(downloads, { recursive: true, force: true });
  return () => void (hasStarted && quietly(...inRoot(root, [server, '-k'])));
}

export interface WindowsRun {
  readonly child: ChildProcess;
  /** `code`: the low byte of the exit code. `output`: of both streams. */
  readonly ended: Promise<{ readonly code: number | null; readonly output: string }>;
}

interface RunOptions {
  readonly env?: NodeJS.ProcessEnv;
  /** In a terminal, into which the input of `child` is typed. */
  readonly hasTerminal?: boolean;
  readonly timeoutMs?: number;
}

/** Runs a Windows program in a folder below {@link drive}. Its output goes through a file, because Wine can't give it a Linux pipe. */
export function runOnWindows(
  cwd: string,
  command: readonly string[],
  { env, hasTerminal = false, timeoutMs = 600_000 }: RunOptions = {},
): WindowsRun {
  const line = inRoot(cwd, [wine, ...command]);
  const quoted = line.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(' ');
  const [file, ...args] = hasTerminal
    ? ['script', '--quiet', '--return', '--command', `stty cols 200 rows 50; exec ${quoted}`, '/dev/null']
    : line;
  const log = join(mkdtempSync(join(root, 'tmp/output-')), 'output.txt');
  const output = openSync(log, 'a');
  const child = spawn(file, args, {
    env: { ...environment, ...env },
    stdio: [hasTerminal ? 'pipe' : 'ignore', output, output],
    timeout: timeoutMs,
  });
  closeSync(output);
  const ended = once(child, 'exit').then(([code]) => {
    const text = readFileSync(log, 'utf8');
    rmSync(dirname(log), { recursive: true });
    return { code: code as number | null, output: text };
  });
  return { child, ended };
}
