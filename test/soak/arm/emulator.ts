// Installs Node.js for ARM and qemu, and runs commands in namespaces in which ARM executables start like any other.

import { execFileSync } from 'node:child_process';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { readCatalog } from '../../../src/scaffold/catalog.ts';
import { commandLine, root } from '../../e2e/support/runs.ts';
import { type FinishedRun, watchRun } from '../soak.ts';

export const armFolder: string = join(root, 'build/arm');
export const runnersFolder: string = join(armFolder, 'runners');
export const templatesFolder: string = join(armFolder, 'templates');

const libraries = '/usr/aarch64-linux-gnu/lib';
const linker = 'ld-linux-aarch64.so.1';
/** Added to /usr/lib inside the namespaces, so that programs find the libraries whatever their environment is. */
const overlay = join(armFolder, 'lib');
const forArm = ['--os=linux', '--cpu=arm64', '--libc=glibc', '--ignore-scripts', '--no-audit', '--no-fund'];

/** Matches the ELF header of an executable for 64-bit ARM. With the flag P, the program gets its own `argv[0]`. */
const binaryFormat = String.raw`:arm64:M::\x7fELF\x02\x01\x01\x00\x00\x00\x00\x00\x00\x00\x00\x00\x02\x00\xb7\x00:\xff\xff\xff\xff\xff\xff\xff\x00\xff\xff\xff\xff\xff\xff\xff\xff\xfe\xff\xff\xff:/usr/bin/qemu-aarch64:P`;

/** Since Linux 6.7, a user namespace has binary formats of its own. Before, the last mount fails. */
const enter = `
  ip link set lo up
  mount -t overlay overlay -o "lowerdir=$1:/usr/lib" /usr/lib
  mount -t binfmt_misc none /proc/sys/fs/binfmt_misc
  printf %s "$2" >/proc/sys/fs/binfmt_misc/register
  shift 2
  exec "$@"`;

function importScript<Exports>(name: string): Promise<Exports> {
  return import(new URL(`../../../scripts/${name}`, import.meta.url).href);
}

function npm(cwd: string, ...args: readonly string[]): string {
  const env = { ...process.env, npm_config_local_prefix: undefined };
  return execFileSync('npm', [...args, '--loglevel=error'], { cwd, env, encoding: 'utf8' }).trim();
}

/** Returns the path of the executable, which has the version of the project's own Node.js. @throws Error if something can't be installed */
export async function ensureArmNode(): Promise<string> {
  if (process.platform !== 'linux' || process.arch !== 'x64') throw new Error('The soak test arm needs Linux on x64.');
  await ensureEmulator();
  const { installNode } = await importScript<{ installNode(major: number, platform: string): string }>('installing/ensureNodes.mjs');
  return installNode(26, 'linux-arm64');
}

async function ensureEmulator(): Promise<void> {
  const { findOrInstall } = await importScript<{ findOrInstall(names: string[], debianPackage: string): unknown }>(
    'installing/systemPrograms.mjs',
  );
  const needed = [
    ['/usr/bin/qemu-aarch64', 'qemu-user'],
    [join(libraries, 'libstdc++.so.6'), 'libstdc++6-arm64-cross'],
  ];
  for (const [path, debianPackage] of needed) {
    if (!existsSync(path)) findOrInstall([path], debianPackage);
    if (!existsSync(path)) throw new Error(`${path} is missing. Install Debian's package ${debianPackage}.`);
  }
  if (findOrInstall(['ip'], 'iproute2') === null) throw new Error("The command ip is missing. Install Debian's package iproute2.");
  rmSync(overlay, { recursive: true, force: true });
  mkdirSync(overlay);
  symlinkSync(libraries, join(overlay, 'aarch64-linux-gnu'));
  symlinkSync(join(libraries, linker), join(overlay, linker));
}

/** Builds it into dist/native, and returns its path. @throws Error without zig */
export async function addArmAddon(): Promise<string> {
  const { crossBuild } = await importScript<{ crossBuild(platform: string, folder: string): string }>('releasing/crossBuild.mjs');
  return crossBuild('linux-arm64', join(root, 'dist/native'));
}

/** Some of the runners have native packages. */
export function ensureArmRunners(): void {
  const pinned = join(root, 'test/packages/runners/current');
  const lockOf = (folder: string): string => readFileSync(join(folder, 'package-lock.json'), 'utf8');
  if (existsSync(join(runnersFolder, 'node_modules/.package-lock.json')) && lockOf(runnersFolder) === lockOf(pinned)) return;
  mkdirSync(runnersFolder, { recursive: true });
  for (const name of ['package.json', 'package-lock.json']) copyFileSync(join(pinned, name), join(runnersFolder, name));
  npm(runnersFolder, 'ci', ...forArm);
}

export function ensureTemplates(): void {
  rmSync(templatesFolder, { recursive: true, force: true });
  mkdirSync(templatesFolder);
  for (const { id } of readCatalog(join(root, 'dist/templates.json'))) {
    const project = join(templatesFolder, id);
    execFileSync(process.execPath, [commandLine, 'new', '--no-install', id, project], { stdio: 'ignore' });
    const { dependencies } = JSON.parse(readFileSync(join(project, 'package.json'), 'utf8'));
    if (dependencies !== undefined) npm(project, 'install', '--omit=dev', ...forArm);
  }
}

/** The command has only a loopback network. Its mounts and binary formats end with it, and nothing else sees them. */
export function runEmulated(command: readonly string[], env: Readonly<Record<string, string>>): Promise<FinishedRun> {
  return watchRun(
    'unshare',
    ['--map-root-user', '--mount', '--net', 'sh', '-ec', enter, 'sh', overlay, binaryFormat, ...command],
    undefined,
    env,
  );
}
