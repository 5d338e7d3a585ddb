// `run --start`: several commands as one run.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { graphOf } from '../../../src/analysis/nodes/graphOf.ts';
import { threadName } from '../../../src/analysis/threadNames.ts';
import { requestNodeAction } from '../../../src/host/cluster/nodeRequests.ts';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { runFolderOf } from '../../../src/host/traces/traceOnDisk.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { firstAnswersOf } from '../../../src/viewmodel/firstAnswers.ts';
import { waitTimeoutMs } from '../../support/timeouts.ts';
import { launchHere } from '../support/launchHere.ts';
import { longDeadlines } from '../support/longLimits.ts';
import { commandLine, makeFolder, programs, run } from '../support/runs.ts';

function prepare() {
  const cwd = makeFolder();
  copyFileSync(join(programs, 'nodes/member.cjs'), join(cwd, 'member.cjs'));
  const starts = [7, 3].flatMap((id) => ['--start', `ID=${id} PIN_TOKEN=1${id} UNREAD=2${id} NOTE=hunter${id} node member.cjs`]);
  const trace = join(cwd, 'run.ctrace');
  return { cwd, trace, args: ['run', '--quiet', '--out', trace, ...starts] };
}

const pidsIn = (output: string): readonly number[] => Array.from(output.matchAll(/up (\d+)/g), ([, pid]) => Number(pid));

it('a client starts when the nodes listen, and its end ends them and the run', async () => {
  const { cwd, trace, args } = prepare();
  const { code, stdout, stderr } = await run(process.execPath, [longDeadlines, commandLine, ...args, 'member.cjs'], { cwd });
  expect([code, stderr, pidsIn(stdout).filter(isRunning)]).toEqual([5, '', []]);
  expect(
    stdout
      .replaceAll(/up \d+/g, 'up')
      .trim()
      .split('\n')
      .sort(),
  ).toEqual(['member 3 | up false', 'member 7 | up false']);
  const loaded = loadTrace(trace).trace;
  const { nodes, messages } = graphOf(loaded);
  expect([nodes.map(({ name }) => name).sort(), [...messages.fate]]).toEqual([
    ['member 3', 'member 7', 'member.cjs'],
    [0, 0, 0, 0],
  ]);
  // Only the short values of the variables that the program names, and no secret.
  const variables = loaded.threads.flatMap(({ node }) => Object.keys(node?.traits ?? {}).filter((key) => key.startsWith('variable')));
  expect([variables, readFileSync(trace, 'latin1').includes('hunter')]).toEqual([['variable ID', 'variable ID'], false]);
});

// On Windows, `kill` sends no signal.
if (process.platform !== 'win32')
  it('a node can be killed and restarted, and Ctrl+C ends all', async () => {
    const { cwd, trace, args } = prepare();
    const launcher = spawn(process.execPath, [commandLine, ...args], { cwd });
    onTestFinished(() => void launcher.kill());
    let output = '';
    launcher.stdout.on('data', (text) => (output += text));
    const until = (check: () => void) => vi.waitFor(check, { timeout: waitTimeoutMs });
    await until(() => expect(pidsIn(output)).toHaveLength(2));
    requestNodeAction(runFolderOf(trace), 'kill', 1);
    await until(() => expect(pidsIn(output).filter(isRunning)).toHaveLength(1));
    requestNodeAction(runFolderOf(trace), 'restart', 1);
    await until(() => expect(pidsIn(output)).toHaveLength(3));
    launcher.kill('SIGINT');
    expect([await once(launcher, 'close'), pidsIn(output).filter(isRunning)]).toEqual([[null, 'SIGINT'], []]);
    const { nodes } = graphOf(loadTrace(trace).trace);
    expect(nodes.map(({ name, threads }) => `${name}: ${threads.length}`)).toEqual(['member 3: 2', 'member 7: 1']);
  });

if (process.platform !== 'win32') {
  it('the nodes end when the launcher is killed', async () => {
    const { cwd, args } = prepare();
    const launcher = spawn(process.execPath, [commandLine, ...args], { cwd });
    let output = '';
    onTestFinished(() => {
      launcher.kill();
      for (const pid of pidsIn(output).filter(isRunning)) process.kill(pid);
    });
    launcher.stdout.on('data', (text) => (output += text));
    await vi.waitFor(() => expect(pidsIn(output)).toHaveLength(2), { timeout: waitTimeoutMs });
    launcher.kill('SIGKILL');
    await vi.waitFor(() => expect(pidsIn(output).filter(isRunning)).toEqual([]), { timeout: waitTimeoutMs });
  });

  it('a command waits for a slow reader', async () => {
    const rest = '--start "head -c 20000000 /dev/zero; touch done" | (sleep 2; test -e done; echo $?; cat >/dev/null)';
    const line = `"$0" "$1" run --quiet --out run.ctrace ${rest}`;
    expect((await run('/bin/sh', ['-c', line, process.execPath, commandLine], { cwd: makeFolder() })).stdout.trim()).toBe('1');
  });

  it('a node has its time to end also if its shell has ended at once', async () => {
    const cwd = makeFolder();
    const onStop = "process.on('SIGTERM', () => setTimeout(() => { console.log('saved'); process.exit(); }, 700));";
    writeFileSync(join(cwd, 'slow.cjs'), `${onStop} require('net').createServer().listen(0, '127.0.0.1');`);
    writeFileSync(join(cwd, 'client.cjs'), '');
    const args = ['run', '--quiet', '--out', 'run.ctrace', '--start', 'node slow.cjs; true', 'client.cjs'];
    expect((await run(process.execPath, [longDeadlines, commandLine, ...args], { cwd })).stdout).toContain('saved');
  });
}

it('a node is named after the file that its wrapper runs', async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/wrapper'), { recursive: true });
  const wrap = "process.argv.splice(1, 1); require(require('node:path').resolve(process.argv[1]));";
  writeFileSync(join(cwd, 'node_modules/wrapper/wrap.js'), wrap);
  writeFileSync(join(cwd, 'app.js'), 'setTimeout(() => {});');
  const start = 'node node_modules/wrapper/wrap.js app.js';
  await launchHere(cwd, ['run', '--out', 'run.ctrace', '--start', start]);
  expect(graphOf(loadTrace(join(cwd, 'run.ctrace')).trace).nodes.map(({ name }) => name)).toEqual(['app.js']);
});

it('a cluster that has not started Node.js has a timeline without threads', async () => {
  const { cwd, trace } = prepare();
  await launchHere(cwd, ['run', '--out', trace, '--start', 'exit 0']);
  const index = new TraceIndex(loadTrace(trace).trace);
  expect(firstAnswersOf(index, { numbering: '', damage: null, isPartial: false }, 'normal').overview.counts.threads).toBe(0);
});

// On Windows, the title is that of the console.
it.skipIf(process.platform === 'win32')(
  'a program that names itself has that name in the output, unless its copies have it too',
  async () => {
    const cwd = makeFolder();
    const source = `const id = process.argv[2];
    if (id === '1') require('node:diagnostics_channel').channel('trace-concurrency').publish({ node: 'east1' });
    else process.title = id === '2' ? 'west2' : 'same';
    console.log('up');`;
    writeFileSync(join(cwd, 'site.cjs'), source);
    const starts = [1, 2, 3, 4].flatMap((id) => ['--start', `node site.cjs ${id}`]);
    const { stdout } = await launchHere(cwd, ['run', '--quiet', '--out', 'run.ctrace', ...starts]);
    const { trace } = loadTrace(join(cwd, 'run.ctrace'));
    const inPicture = graphOf(trace).nodes.map(({ name }) => name);
    const inTimeline = trace.threads.map((_, thread) => threadName(trace, thread));
    for (const names of [inPicture, inTimeline, stdout.match(/^.+?(?= +\|)/gm)!])
      expect(names.sort()).toEqual(['east1', 'site 3', 'site 4', 'west2']);
  },
);

it('a client waits for a server that loads packages for longer than five seconds @variant', async () => {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules'));
  for (let at = 0; at < 28; at++) {
    mkdirSync(join(cwd, `node_modules/p${at}`));
    writeFileSync(join(cwd, `node_modules/p${at}/index.js`), 'Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 250);');
  }
  writeFileSync(
    join(cwd, 'server.cjs'),
    "for (let at = 0; at < 28; at++) require('p' + at); require('net').createServer().listen('socket');",
  );
  writeFileSync(join(cwd, 'client.cjs'), "console.log(require('fs').existsSync('socket'));");
  const { stdout } = await run(process.execPath, [commandLine, 'run', '--quiet', '--start', 'node server.cjs', 'client.cjs'], { cwd });
  expect(stdout).toBe('true\n');
});
