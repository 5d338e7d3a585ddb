// The product changes no file of the user and leaves no process, whatever a program does with files, links and children.

import { spawn } from 'node:child_process';
import { lstatSync, mkdirSync, readdirSync, readFileSync, readlinkSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, it, onTestFinished, vi } from 'vitest';
import { listPids, readEnvironment } from '../../../src/host/system/processes.ts';
import { valueOrNull } from '../../../src/host/valueOrNull.ts';
import { byEffort } from '../../support/thorough.ts';
import { testTimeoutMs, waitTimeoutMs } from '../../support/timeouts.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine, makeFolder, run } from '../support/runs.ts';

const node = process.execPath;

/** The project `app` has the link `data` to the folder `volume` beside it. */
function makeWorld(source) {
  const root = makeFolder();
  const [cwd, volume, temporary] = ['app', 'volume', 'tmp'].map((name) => join(root, name));
  for (const folder of [cwd, volume, temporary]) mkdirSync(folder);
  for (const folder of [cwd, volume]) writeFileSync(join(folder, 'log'), 'precious');
  symlinkSync('../volume', join(cwd, 'data'));
  writeFileSync(join(cwd, 'app.cjs'), `const fs = require('node:fs');\nconst cp = require('node:child_process');\n${source}`);
  const options = { cwd, env: { ...process.env, TMPDIR: temporary, WORLD: root, PROJECT: cwd } };
  const processes = () => listPids().filter((pid) => readEnvironment(pid)?.includes(`WORLD=${root}`));
  onTestFinished(() => {
    for (const pid of processes()) valueOrNull(() => process.kill(pid, 'SIGKILL'));
  });
  const expectNothingLeft = () =>
    vi.waitFor(() => expect([...processes(), ...readdirSync(temporary)]).toEqual([]), { timeout: waitTimeoutMs });
  return { root, cwd, volume, options, expectNothingLeft };
}

function contentOf(path) {
  const status = lstatSync(path);
  if (!status.isDirectory()) return status.isSymbolicLink() ? `link to ${readlinkSync(path)}` : readFileSync(path, 'utf8');
  const names = readdirSync(path).filter((name) => name !== 'build.ctrace' && name !== '.trace-concurrency');
  return Object.fromEntries(names.map((name) => [name, contentOf(join(path, name))]));
}

const folders = fc.constantFrom('.', 'build', 'build-2', 'build.segments', 'data', 'data/build');
const paths = fc.tuple(folders, fc.constantFrom('log', 'run.json', 'out', 'paused', 'a.ctrace')).map((parts) => parts.join('/'));
const append = (path) => `fs.mkdirSync(require('node:path').dirname('${path}'), { recursive: true }); fs.appendFileSync('${path}', '+')`;
/** Appends to each file of a folder and renames it, so that every start has work that is not synced. */
const rotate = (folder) => `for (const name of fs.readdirSync('${folder}').filter((each) => each.startsWith('log'))) {
  const path = '${folder}/' + name;
  fs.appendFileSync(path, '+');
  if (!fs.existsSync(path + '.1')) fs.renameSync(path, path + '.1');
}`;
/** No step deletes or overwrites anything. */
const steps = fc.oneof(
  { weight: 3, arbitrary: paths.map(append) },
  folders.map(rotate),
  fc.tuple(paths, paths).map(([from, to]) => `fs.linkSync('${from}', '${to}')`),
  folders.map((folder) => `fs.symlinkSync('data', '${folder}')`),
  paths.map((path) => `cp.spawnSync('sh', ['-c', 'printf + >> ${path}'])`),
  paths.map((path) => `cp.spawn(process.execPath, ['-e', "try { ${append(`${path}.child`)}; } catch {}"], { stdio: 'ignore' })`),
);
/** Children that are not awaited start last, so that the result does not depend on their speed. */
const isAsync = (step) => Number(step.startsWith('cp.spawn('));
const toSource = (list) =>
  list
    .toSorted((a, b) => isAsync(a) - isAsync(b))
    .map((step) => `try { ${step}; } catch {}\n`)
    .join('');
const sources = fc.array(steps, { minLength: 6, maxLength: 12 }).map(toSource);
const daemon = "cp.spawn('sleep', ['100'], { detached: true, stdio: 'ignore' }).unref();";
const pings = `const socket = require('node:dgram').createSocket('udp4').bind(7001, '127.0.0.1');
setInterval(() => socket.send('PING', 7001, '127.0.0.1'), 1000);`;
const timeout = byEffort(testTimeoutMs, 600_000);

it('property: a program leaves the same files with "run" as without it', { timeout }, async () => {
  const property = fc.property(sources, async (source) => {
    const [alone, traced] = [makeWorld(source), makeWorld(source)];
    await run(node, ['app.cjs'], alone.options);
    expect(await runCliHere(traced.options, 'run', '--quiet', '--out', 'build.ctrace', 'app.cjs')).toMatchObject({ code: 0 });
    expect(contentOf(traced.root)).toEqual(contentOf(alone.root));
  });
  await fc.assert(property, { numRuns: byEffort(2, 30), endOnFailure: true, examples: [[append('build/index.html')]] });
});

it('property: "explore" deletes and cuts no real file, and leaves no process', { timeout }, async () => {
  const power = ['--faults', 'power', '--start', 'node app.cjs'];
  const property = fc.property(sources, fc.constantFrom(['app.cjs'], power, ['--in-place', ...power]), async (source, args) => {
    // Each start notes how large the real files are, by their inodes.
    const noteSizes = `for (const name of fs.readdirSync('data')) {
  const status = fs.lstatSync('data/' + name);
  if (status.isFile()) fs.appendFileSync(process.env.WORLD + '/sizes', status.ino + ' ' + status.size + '\\n', { flush: true });
}`;
    // A simulated cluster refuses a node that waits synchronously for a child.
    const program = args.length > 1 ? source.replaceAll(/^.*spawnSync.*\n/gm, '') + pings : source + daemon;
    const { root, cwd, volume, options, expectNothingLeft } = makeWorld(program + noteSizes);
    const project = contentOf(cwd);
    const allowed = [root, 'sh', 'sleep'].flatMap((action) => ['--allow', action]);
    const { code, stdout, stderr } = await run(
      node,
      [commandLine, 'explore', '--runs', args.length > 1 ? '4' : '2', '--jobs', '1', ...allowed, ...args],
      options,
    );
    expect(code, stdout + stderr).toBe(0);
    const sizes = new Map(
      readdirSync(volume)
        .map((name) => lstatSync(join(volume, name)))
        .map(({ ino, size }) => [ino, size]),
    );
    const notes = contentOf(join(root, 'sizes'))
      .trim()
      .split('\n')
      .map((line) => line.split(' ').map(Number));
    for (const [inode, size] of notes) expect(sizes.get(inode)).toBeGreaterThanOrEqual(size);
    for (const folder of [cwd, volume]) expect(JSON.stringify(contentOf(folder))).toContain('precious');
    if (args[0] !== '--in-place') expect(contentOf(cwd)).toEqual(project);
    await expectNothingLeft();
  });
  const examples = [
    [toSource([rotate('data')]), power],
    [toSource([rotate('.'), append('data/build/log')]), ['app.cjs']],
  ];
  await fc.assert(property, { numRuns: byEffort(2, 15), endOnFailure: true, examples });
});

it('under "explore", the path of the project leads to its copy, from a variable and from an argument', async () => {
  const { cwd, options } = makeWorld("for (const folder of [process.env.PROJECT, process.argv[2]]) fs.writeFileSync(folder + '/log', '');");
  const { code } = await runCliHere(options, 'explore', '--runs', '1', 'app.cjs', cwd);
  expect([code, contentOf(cwd).log]).toEqual([0, 'precious']);
});

it.each([[[]], [['--faults', 'delay']]])('SIGKILL of explore %j leaves no process and no copy', async (args) => {
  const block = "fs.writeFileSync('data/ready', ''); cp.spawnSync('sleep', ['100']);";
  const { volume, options, expectNothingLeft } = makeWorld((args.length === 0 ? daemon : '') + block);
  const explore = spawn(node, [commandLine, 'explore', ...args, 'app.cjs'], { ...options, stdio: 'ignore' });
  await vi.waitFor(() => expect(readdirSync(volume)).toContain('ready'), { timeout: waitTimeoutMs });
  explore.kill('SIGKILL');
  await expectNothingLeft();
});

it.each([
  ['run', '--out'],
  ['run', '--html'],
  ['explore', '--out'],
])('"%s %s" does not replace a file of another kind', async (...args) => {
  const { cwd, options } = makeWorld('process.exitCode = 1;');
  const { code, stderr } = await runCliHere(options, ...args, 'log', 'app.cjs');
  expect([code, stderr, contentOf(cwd).log]).toEqual([2, expect.stringContaining('found another file'), 'precious']);
});
