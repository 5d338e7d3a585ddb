// Starting and stopping commands, which each platform does in its own way. `npm run soak -- windows` also runs these tests under Wine.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, it, onTestFinished } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { startCommandLine } from '../../../src/host/system/commandLineProcess.ts';
import { nodeFileName } from '../../../src/host/system/commands.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { copyNode } from '../../support/nodes.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { commandLine, exportLinesOf, makeFolder, programs, root } from '../support/runs.ts';
import { untilAsleep } from '../support/untilAsleep.ts';

const node = process.execPath;
const words = ['a b', 'say "hi"', 'x&y|z>w', '%PATH%', '100%', '^!', 'C:\\dir\\', '', 'é'];

function makeProject(files: Record<string, string>): string {
  const cwd = join(makeFolder(), 'my app (é)');
  mkdirSync(cwd);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(cwd, name), text, { mode: 0o755 });
  return cwd;
}

it('a command on the PATH needs no "--", gets its arguments as they are, and runs with the chosen Node.js', async () => {
  const bin = makeProject({ tool: '#!/bin/sh\nexec node print.cjs "$@"', 'tool.cmd': '@node print.cjs %*' });
  const { PATH, Path, ...others } = process.env;
  // Windows spells it so, but Wine does not.
  const env = { ...others, [process.platform === 'win32' ? 'Path' : 'PATH']: bin };
  const project = makeProject({
    'print.cjs': "require('fs').writeFileSync('printed', JSON.stringify([process.execPath, ...process.argv.slice(2)]));",
  });
  const chosen = join(makeFolder(), 'bin', nodeFileName);
  copyNode(node, chosen);
  onTestFinished(() => rmSync(chosen));
  expect(await runCliHere({ cwd: project, env }, 'run', '--quiet', '--node', chosen, 'tool', ...words)).toMatchObject({
    code: 0,
    stderr: '',
  });
  expect(JSON.parse(readFileSync(join(project, 'printed'), 'utf8'))).toEqual([chosen, ...words]);
});

it('"run npm test" records the script, also beside a folder npm, but a script with the name of a command is still a program', async () => {
  const manifest = JSON.stringify({ scripts: { test: 'node main.cjs' } });
  const cwd = makeProject({ 'package.json': manifest, 'main.cjs': 'process.exitCode = 3;', 'npx.ts': 'process.exitCode = 4;' });
  mkdirSync(join(cwd, 'npm'));
  const run = (...command: string[]) => runCliHere(cwd, 'run', '--quiet', '--out', 'run.ctrace', ...command);
  expect([(await run('npx')).code, (await run('npm', 'test')).code]).toEqual([4, 3]);
  expect(JSON.stringify(exportLinesOf(join(cwd, 'run.ctrace'), 'lane'))).toContain('main.cjs');
});

it('with --keep, a process that has waited until it was killed does not expire at once', async () => {
  const cwd = makeProject({
    // The parent makes the last record of the child an hour old, and leaves the launcher time for a look after the end.
    'parent.cjs': `const fs = require('fs');
const child = require('child_process').fork('child.cjs');
function kill() {
  const anHourAgo = new Date(Date.now() - 3_600_000);
  fs.utimesSync('run.ctrace-run/' + fs.readdirSync('run.ctrace-run').find((name) => name.startsWith(child.pid + '-')), anHourAgo, anHourAgo);
  child.kill('SIGKILL');
}
child.once('message', () => setTimeout(kill, 300));
child.once('exit', () => setTimeout(() => {}, 400));`,
    'child.cjs': "process.on('message', () => {}).send('waiting');",
  });
  const args = ['run', '--quiet', '--keep', '10m', '--out', 'run.ctrace', 'parent.cjs'];
  expect(await runCliHere(cwd, ...args)).toMatchObject({ code: 0, stderr: '' });
  expect(loadTrace(join(cwd, 'run.ctrace')).trace.threads).toHaveLength(2);
});

it('Stop Program ends a program and its child, and the trace says what they waited for', async () => {
  const cwd = makeProject({ 'parent.cjs': "require('child_process').spawn(process.execPath, ['hang.ts'], { detached: true });" });
  copyFileSync(join(programs, 'platforms/hang.ts'), join(cwd, 'hang.ts'));
  const [stop, trace, ready] = ['stop', 'run.ctrace', 'ready'].map((name) => join(cwd, name));
  const request = {
    parentPid: process.pid,
    report: join(cwd, 'report'),
    findings: null,
    stop,
    args: ['run', '--no-heap-snapshot', '--out', trace, 'parent.cjs'],
  };
  const terminal = spawn(node, [join(root, 'dist/terminalMain.cjs'), JSON.stringify(request)], { cwd, stdio: 'ignore' });
  onTestFinished(() => void terminal.kill());
  await expect.poll(() => existsSync(ready)).toBe(true);
  writeFileSync(stop, '');
  await once(terminal, 'exit');
  const loaded = loadTrace(trace).trace;
  expect(loaded.header.ended).toMatchObject({ code: null, signal: 'SIGTERM' });
  expect(collectFindings(loaded)).toContainEqual(expect.objectContaining({ rule: 'never-settled', name: 'waitForReply' }));
  expect([isRunning(Number(readFileSync(ready, 'utf8'))), existsSync(join(cwd, 'run.ctrace-run'))]).toEqual([false, false]);
});

it('where processes are not sampled, one that a shell has started is known to have waited until it was stopped', async () => {
  const manifest = JSON.stringify({ type: 'module', scripts: { start: 'node hang.ts' } });
  const cwd = makeProject({ 'package.json': manifest, 'unsampled.cjs': "require('os').platform = () => 'darwin';" });
  copyFileSync(join(programs, 'platforms/hang.ts'), join(cwd, 'hang.ts'));
  const args = [
    '--require',
    './unsampled.cjs',
    commandLine,
    'run',
    '--quiet',
    '--no-heap-snapshot',
    '--out',
    'run.ctrace',
    '--node',
    node,
    'npm',
    'start',
  ];
  const { child, cut } = startCommandLine(node, args, cwd, {});
  onTestFinished(cut);
  await expect.poll(() => existsSync(join(cwd, 'ready'))).toBe(true);
  const pid = (): number => Number(readFileSync(join(cwd, 'ready'), 'utf8'));
  await expect.poll(pid).toBeGreaterThan(0);
  await untilAsleep(pid());
  // Its last record must be at least this old, or that alone would show that it has lived until the stop.
  await setTimeout(1000);
  cut();
  await once(child, 'exit');
  const { trace } = loadTrace(join(cwd, 'run.ctrace'));
  expect([trace.header.machine.unsampled, trace.header.sampler]).toEqual([expect.any(String), null]);
  expect(collectFindings(trace).map(({ rule }) => rule)).toEqual(expect.arrayContaining(['never-settled', 'keeps-process-open']));
});
