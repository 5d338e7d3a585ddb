// Installs the last commit as a user does, with the npm that has started this test. Also starts the command with a real Node.js 20.

import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { ensureNode } from '../../scripts/installing/ensureNodes.mjs';
import { checkLibraryExamples } from '../support/libraryExamples.ts';
import { attempt, type Soak } from './soak.ts';

const root = join(import.meta.dirname, '../..');
const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-installation-'));
const inFolder = (path: string): string => join(folder, path);
const url = `git+${pathToFileURL(inFolder('origin'))}`;

/** Without the variables of `npm run` and of version managers. npm keeps its configuration and cache. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(npm_(?!config_(cache|userconfig|globalconfig|registry)$)|NVM_|FNM_|VOLTA_|ASDF_|MISE_|XDG_)/.test(name),
    ),
  ),
  HOME: folder,
};

type Run = (cwd: string, file: string, ...args: readonly string[]) => Promise<{ stdout: string; stderr: string }>;

function runWith(path: string): Run {
  return (cwd, file, ...args) => {
    mkdirSync(inFolder(cwd), { recursive: true });
    return promisify(execFile)(file, args, { cwd: inFolder(cwd), env: { ...env, PATH: path } });
  };
}

const run = runWith([inFolder('bin'), '/usr/bin', '/bin'].join(delimiter));
const runWithOldNode = runWith([inFolder('old'), '/usr/bin', '/bin'].join(delimiter));

async function prepare(): Promise<void> {
  const npm = process.env.npm_execpath ?? assert.fail('Start this test with npm run soak.');
  await run('.', 'git', 'clone', '--quiet', root, 'origin');
  for (const [name, node] of Object.entries({ bin: process.execPath, old: ensureNode(20) })) {
    mkdirSync(inFolder(name));
    symlinkSync(node, inFolder(`${name}/node`));
    symlinkSync(npm, inFolder(`${name}/npm`));
  }
  writeFileSync(
    inFolder('app.ts'),
    'const version: Promise<string> = Promise.resolve(process.versions.node);\nversion.then(console.log);\n',
  );
}

async function expectTrace(cwd: string, command: string, ...args: readonly string[]): Promise<void> {
  const { stdout, stderr } = await run(cwd, inFolder(command), 'run', ...args, inFolder('app.ts'));
  assert.equal(stdout, `${process.versions.node}\n`);
  assert.match(stderr, /^Exit code 0 .*\nTrace /m);
}

async function packFreshClone(): Promise<string> {
  await run('.', 'git', 'clone', '--quiet', 'origin', 'clone');
  const archive = (await run('clone', 'npm', 'pack', '--silent')).stdout.trim();
  assert(!existsSync(inFolder('clone/node_modules/vitest')));
  await run('packed', 'npm', 'install', '--prefix', '.', inFolder(`clone/${archive}`));
  assert.match((await run('packed', inFolder('packed/node_modules/.bin/trace-concurrency'), '--version')).stdout, /^\d+\.\d+\.\d+\n$/);
  return archive;
}

async function followReadme(): Promise<void> {
  await run('.', 'git', 'clone', '--quiet', 'origin', 'readme');
  await run('readme', 'npm', 'ci');
  assert.match((await run('readme', 'npm', 'start')).stderr, /Timeline {2}file:.*crawler\.html/);
}

async function installGlobally(): Promise<void> {
  await run('.', 'npm', 'install', '--global', '--prefix', inFolder('global'), url);
  assert.deepEqual(readdirSync(inFolder('global/bin')), ['trace-concurrency']);
  await expectTrace('.', 'global/bin/trace-concurrency', '--', 'node');
  const refused = runWithOldNode('.', inFolder('global/bin/trace-concurrency'), 'run', inFolder('app.ts'));
  await assert.rejects(refused, { code: 125, stderr: /^trace-concurrency: Node\.js 20\..* install Node\.js 26 or newer\n$/ });
}

async function installLocally(): Promise<void> {
  mkdirSync(inFolder('local'));
  writeFileSync(inFolder('local/package.json'), '{}');
  await run('local', 'npm', 'install', url);
  assert.deepEqual(readdirSync(inFolder('local/node_modules/.bin')), ['trace-concurrency']);
  await expectTrace('local', 'local/node_modules/.bin/trace-concurrency');
  const { stdout, stderr } = await runWithOldNode(
    'local',
    'node',
    '--require',
    'trace-concurrency/register',
    '-p',
    'process.versions.node',
  );
  assert.match(stdout, /^20\./);
  assert.match(stderr, /^.*without recording\.\n$/);
}

export const soak: Soak = async function* () {
  try {
    await prepare();
    yield await attempt('npm pack in a fresh clone needs no test tools', packFreshClone);
    yield await attempt('npm ci and npm start work in a fresh clone', followReadme);
    yield await attempt('a global installation from Git traces a command', installGlobally);
    yield await attempt('a local installation from Git traces a program', installLocally);
    for (const project of ['packed', 'local'])
      yield await attempt(`the examples of the library run in ${project}`, () => checkLibraryExamples(inFolder(project)));
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
};
