// `run` with real processes: the program behaves as without the tracer, and a trace is written.

import { readdirSync, readFileSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { onlyThorough } from '../../support/thorough.ts';
import { commandLine, makeFolder, runCli, runNode, start, startCli, traces } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

const printsSignals = `
  let count = 0;
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGUSR2']) process.on(name, () => { count++; console.log(name); setTimeout(() => process.exit(10 + count), 200); });
  setInterval(() => {}, 1000);
  console.log('ready');
`;

describe('run', () => {
  it.each<readonly [string, string]>([
    ...onlyThorough(
      ['an uncaught error', 'function fail() { throw new Error("no") }\nfail()'],
      ['an unhandled rejection', 'await Promise.reject(new TypeError("no"))'],
      ['a syntax error', 'const = 1'],
      ['a missing import', 'import "./nowhere.mjs"'],
    ),
  ])('keeps the output and the exit code of the program: %s', async (_, source) => {
    const folder = makeFolder({ 'app.mjs': source });
    const [plain, traced] = [await runNode(folder, 'app.mjs'), await runCliHere(folder, 'run', '--quiet', 'app.mjs')];
    expect(traced).toEqual(plain);
  });

  it('keeps the arguments, environment, input, large output and exit code of the program', async () => {
    const source = `console.log(JSON.stringify([process.argv.slice(2), process.execArgv, Object.entries(process.env).sort()]));
      process.stdout.write('0123456789abcdef'.repeat(1 << 16));
      for (let line = 0; line < 2000; line++) console.log(line);
      process.stdin.pipe(process.stderr);
      process.exitCode = 7;`;
    const folder = makeFolder({ 'app.cjs': source });
    const env = { PATH: process.env.PATH, XDG_CACHE_HOME: process.env.XDG_CACHE_HOME, NODE_OPTIONS: '--no-warnings' };
    const runWith = (...launcher: string[]) => {
      const { child, ended } = start(folder, process.execPath, [...launcher, 'app.cjs', '--out', 'x', '--', '--json', 'a b'], env);
      child.stdin!.end('hello');
      return ended;
    };
    expect(await runWith(commandLine, 'run', '--quiet')).toEqual({ ...(await runWith()), stderr: 'hello', code: 7 });
  });

  it('prints the error of Node for a missing program', async () => {
    const folder = makeFolder();
    const [plain, traced] = [await runNode(folder, 'none.ts'), await runCliHere(folder, 'run', '--quiet', 'none.ts')];
    expect(plain.code).toBe(1);
    expect(traced).toEqual(plain);
  });

  it('writes one trace file, deletes the run folder and prints how the program ended to stderr', async () => {
    const folder = makeFolder({ 'app.mjs': 'async function work() { await null }\nawait work(); console.log("done")' });
    const { stdout, stderr, code } = await runCliHere(folder, 'run', 'app.mjs');
    expect([stdout, code]).toEqual(['done\n', 0]);
    expect(traces(folder)).toEqual([expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d-\d\d-\d\d-app\.ctrace$/)]);
    expect(stderr).toContain('Exit code 0');
    expect(stderr).toContain(join('.trace-concurrency', traces(folder)[0]));
  });

  it('runs a command after -- and traces the Node processes that it starts, with the summary as one line of JSON', async () => {
    const folder = makeFolder({ 'app.mjs': 'process.exitCode = 4' });
    const { code, stderr } = await runCliHere(
      folder,
      'run',
      '--json',
      '--out',
      'a.ctrace',
      '--',
      'sh',
      '-c',
      `"${process.execPath}" app.mjs`,
    );
    expect([code, stderr.split('\n').length]).toEqual([4, 2]);
    expect(JSON.parse(stderr)).toMatchObject({
      trace: join(realpathSync(folder), 'a.ctrace'),
      ended: { code: 4, signal: null },
      counts: { processes: 1 },
    });
  });

  it('prints its progress with --progress', async () => {
    const folder = makeFolder({ 'app.mjs': 'setTimeout(() => {}, 1300)' });
    const { stderr } = await runCliHere(folder, 'run', '--quiet', '--progress', 'app.mjs');
    expect(stderr).toMatch(/^recording .+: 1 thread, \d+ B$/m);
  });

  it('does not wait for a detached child that outlives the program', async () => {
    const child = 'setTimeout(() => {}, 300_000); console.log(process.pid)';
    const parent = `import { spawn } from 'node:child_process';
      const child = spawn(process.execPath, ['child.mjs'], { detached: true, stdio: ['ignore', 'pipe', 'ignore'] });
      child.stdout.once('data', (pid) => { console.log(String(pid)); process.exit(0) });`;
    const folder = makeFolder({ 'app.mjs': parent, 'child.mjs': child });
    const { stdout, stderr, code } = await runCliHere(folder, 'run', '--json', 'app.mjs');
    // The child is still running.
    expect([code, process.kill(Number(stdout), 'SIGKILL')]).toEqual([0, true]);
    expect(JSON.parse(stderr)).toMatchObject({
      gaps: expect.arrayContaining([
        `Process ${stdout.trim()} was still running when the trace was written. Its later records are missing.`,
      ]),
    });
  });
});

describe('two runs with the same --out', () => {
  it('are found by that path if the whole job is killed, and the last one counts', async () => {
    const folder = makeFolder({ 'old.mjs': '', 'app.mjs': 'console.log("ready", process.pid); process.stdin.resume()' });
    const runAndKill = async (...args: string[]) => {
      const running = startCli(folder, 'run', '--out', 'a.ctrace', 'app.mjs', ...args);
      const program = Number((await running.output('ready')).split(' ')[1]);
      running.child.kill('SIGKILL');
      process.kill(program, 'SIGKILL');
      await expect.poll(() => isRunning(program)).toBe(false);
      return (await running.ended).stderr;
    };
    const read = async () => {
      const { stdout, stderr } = await runCliHere(folder, 'info', 'a.ctrace', '--json');
      return [stdout && JSON.parse(stdout).command, stderr];
    };
    const notice = (place: string) => `trace-concurrency: a.ctrace: its last run ended without writing it; ${place}\n`;
    await runAndKill('first');
    expect(await read()).toEqual([['app.mjs', 'first'], notice('reading the records in a.ctrace-run')]);
    expect((await runCliHere(folder, 'pause', 'a.ctrace')).stderr).toContain('expected a run in progress, found one that has ended');
    expect((await runCliHere(folder, 'run', '--out', 'a.ctrace', 'old.mjs')).stderr).toContain(
      notice('those records stay in a.ctrace-run'),
    );
    expect(await read()).toEqual([['old.mjs'], '']);
    expect(await runAndKill('second')).toBe('');
    expect(await read()).toEqual([['app.mjs', 'second'], notice('reading the records in a-2.ctrace-run')]);
  });

  it('keep both traces if they run at the same time', async () => {
    const folder = makeFolder({ 'app.mjs': 'console.log("ready"); process.stdin.resume()', 'other.mjs': '' });
    const first = startCli(folder, 'run', '--quiet', '--out', 'a.ctrace', 'app.mjs');
    await first.output('ready');
    expect((await runCliHere(folder, 'run', '--quiet', '--out', 'a.ctrace', 'other.mjs')).stderr).toBe('');
    const second = readFileSync(join(folder, 'a.ctrace'));
    first.child.stdin!.end();
    expect((await first.ended).stderr).toMatch(
      /a\.ctrace: was written by the program or another process during the run; this trace is .*a-2\.ctrace\n$/,
    );
    expect(readFileSync(join(folder, 'a.ctrace')).equals(second)).toBe(true);
    expect(readdirSync(folder).sort()).toEqual(['a-2.ctrace', 'a.ctrace', 'app.mjs', 'other.mjs']);
  });
});

describe('run, with signals', () => {
  it('ends with the signal that ended the program', async () => {
    const folder = makeFolder({ 'app.mjs': 'process.kill(process.pid, "SIGTERM"); setTimeout(() => {}, 5000)' });
    expect(await runCli(folder, 'run', '--quiet', 'app.mjs')).toMatchObject({ code: null, signal: 'SIGTERM' });
    expect(traces(folder)).toHaveLength(1);
  });

  it('writes a trace when the program is killed with SIGKILL', async () => {
    const folder = makeFolder({ 'app.mjs': 'process.kill(process.pid, "SIGKILL")' });
    expect(await runCliHere(folder, 'run', '--quiet', 'app.mjs')).toMatchObject({ code: null, signal: 'SIGKILL' });
    expect((await runCliHere(folder, 'info', join('.trace-concurrency', traces(folder)[0]))).stdout).toContain('Killed by SIGKILL');
  });

  it.each(onlyThorough('SIGHUP', 'SIGUSR2'))('forwards %s to the program once', async (signal) => {
    const folder = makeFolder({ 'app.mjs': printsSignals });
    const running = startCli(folder, 'run', '--quiet', 'app.mjs');
    await running.output('ready');
    running.child.kill(signal);
    expect(await running.ended).toMatchObject({ stdout: `ready\n${signal}\n`, code: 11 });
  });

  it('delivers Ctrl+C of a terminal to the program once', async () => {
    const folder = makeFolder({ 'app.mjs': printsSignals });
    // `exec` replaces the shell. A shell between the two processes (such as dash) would be ended by the signal.
    const running = start(folder, 'script', ['-qec', `exec "${process.execPath}" "${commandLine}" run --quiet app.mjs`, '/dev/null']);
    await running.output('ready');
    running.child.stdin!.write('\u0003');
    const { stdout, code } = await running.ended;
    expect(stdout.match(/SIGINT/g)).toHaveLength(1);
    expect(code).toBe(11);
  });

  it('leaves a readable run folder when it is killed with SIGKILL, during and after the program', async () => {
    const folder = makeFolder({ 'app.mjs': 'console.log("ready", process.pid); setTimeout(() => {}, 20000)' });
    const running = startCli(folder, 'run', '--quiet', 'app.mjs');
    const program = Number((await running.output('ready')).split(' ')[1]);
    running.child.kill('SIGKILL');
    const run = join('.trace-concurrency', traces(folder)[0]);
    const during = await runCliHere(folder, 'info', run, '--json');
    process.kill(program, 'SIGKILL');
    const after = await runCliHere(folder, 'export', run, '--format', 'ndjson', '-o', 'out.ndjson');
    expect(JSON.parse(during.stdout)).toMatchObject({ ended: null, counts: { processes: 1 } });
    expect(after).toMatchObject({ code: 0, stdout: '' });
    expect(readFileSync(join(folder, 'out.ndjson'), 'utf8')).toMatch(/^{"type":"trace",/);
  });
});

describe('run, when recording fails', () => {
  it('fails before the program starts when the output file cannot be written', async () => {
    const folder = makeFolder({ 'app.mjs': 'console.log("ran")', file: '' });
    for (const option of ['--out', '--html']) {
      const { stdout, stderr, code } = await runCliHere(folder, 'run', option, 'file/x', 'app.mjs');
      expect([stdout, code]).toEqual(['', 2]);
      expect(stderr).toMatch(/^trace-concurrency: file\/x: cannot be written: .*\n$/);
    }
  });

  it('keeps the output and the exit code of the program when the disk is full', async () => {
    const source =
      'for (let i = 0; i < 3000; i++) await new Promise((done) => setImmediate(done)); console.log("done"); process.exitCode = 6';
    const folder = makeFolder({ 'app.mjs': source });
    // `ulimit -f 8` limits every file to 8 KiB. Further writes fail as on a full disk.
    const limited = `ulimit -f 8; exec "${process.execPath}" "${commandLine}" run --quiet app.mjs`;
    expect(await start(folder, 'bash', ['-c', limited]).ended).toMatchObject({ stdout: 'done\n', code: 6 });
    const info = await runCliHere(folder, 'info', '--json', join('.trace-concurrency', traces(folder)[0]));
    expect(JSON.parse(info.stdout).gaps).not.toEqual([]);
  });

  it('keeps the run folder and prints its path when the trace file cannot be written', async () => {
    const folder = makeFolder({ 'app.mjs': 'import { mkdirSync } from "node:fs"; mkdirSync("a.ctrace"); process.exitCode = 6' });
    const { stdout, stderr, code } = await runCliHere(folder, 'run', '--quiet', '--out', 'a.ctrace', 'app.mjs');
    expect([stdout, code]).toEqual(['', 6]);
    expect(stderr).toMatch(
      /^trace-concurrency: .*[\\/]a\.ctrace: cannot be written: .* \(E\w+\); the recorded data is in .*[\\/]a\.ctrace-run\n$/,
    );
    expect((await runCliHere(folder, 'info', 'a.ctrace-run')).stdout).toContain('Exit code 6');
    expect(readdirSync(folder).sort()).toEqual(['a.ctrace', 'a.ctrace-run', 'app.mjs']);
  });

  it('prints one line and exits with code 125 when --node is not a supported Node', async () => {
    const folder = makeFolder({ 'app.mjs': 'console.log("ran")', 'old-node': '#!/bin/sh\necho v18.20.0\n' });
    await start(folder, 'chmod', ['+x', 'old-node']).ended;
    for (const [node, found] of [
      ['./old-node', 'Node.js 18.20.0 (./old-node) is not supported: expected 22.18'],
      ['./no-node', "./no-node can't be started as Node.js: no such file or folder (ENOENT)"],
      ['/bin/echo', '/bin/echo is not Node.js: expected a version such as v26.0.0, found "'],
    ] as const) {
      const { stdout, stderr, code } = await runCliHere(folder, 'run', '--node', node, 'app.mjs');
      expect([stdout, code, stderr.split('\n').length]).toEqual(['', 125, 2]);
      expect(stderr).toContain(found);
    }
  });

  it('prints one line and exits with code 2 when the command does not exist', async () => {
    const folder = makeFolder();
    expect(await runCliHere(folder, 'run', '--', 'no-such-command')).toMatchObject({
      code: 2,
      stderr: 'trace-concurrency: no-such-command: cannot be started: no such file or folder (ENOENT)\n',
    });
    expect(traces(folder)).toEqual([]);
  });
});
