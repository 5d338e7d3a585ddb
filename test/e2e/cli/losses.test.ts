// `run` when the program runs out of something, gives something up, or outlives its run: no record is lost without a word.

import { existsSync, readdirSync, readFileSync, readlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { isThorough, onlyThorough } from '../../support/thorough.ts';
import { commandLine, makeFolder, start, startCli } from '../../unit/cli/commandLine.ts';
import { runCliHere } from '../support/runCliHere.ts';

interface Info {
  readonly counts: { readonly tasks: number };
  readonly lost: number;
  readonly lostAtMost: number;
  readonly gaps: readonly string[];
}

async function readInfo(folder: string): Promise<Info> {
  return JSON.parse((await runCliHere(folder, 'info', '--json', 'a.ctrace')).stdout) as Info;
}

describe.each(['mapped', ...onlyThorough('buffered')])('run, with %s recording', (writeMode) => {
  it('records everything while the program has no free file descriptors, and after that', async () => {
    const source = `
      import { closeSync, openSync } from 'node:fs';
      const files = [];
      try { for (;;) files.push(openSync('/dev/null')); } catch {}
      async function during() { await null; }
      for (let call = 0; call < 60_000; call++) await during();
      for (const file of files) closeSync(file);
      async function after() { await null; }
      for (let call = 0; call < 20_000; call++) await after();
      process.kill(process.pid, 'SIGKILL');`;
    const folder = makeFolder({ 'app.mjs': source });
    const command = `ulimit -n 100; exec "$@" run --quiet --write-mode ${writeMode} --out a.ctrace app.mjs`;
    const { stderr, signal } = await start(folder, 'sh', ['-c', command, 'sh', process.execPath, commandLine]).ended;
    expect([stderr, signal]).toEqual(['', 'SIGKILL']);
    const { counts, lost } = await readInfo(folder);
    expect(counts.tasks).toBeGreaterThanOrEqual(80_000);
    expect(lost).toBe(0);
  });

  if (isThorough)
    it('counts the records after the maximum size of the file was reached', async () => {
      const source =
        'async function work() { await null; }\nfor (let call = 0; call < 100_000; call++) await work();\nprocess.exitCode = 7;';
      const folder = makeFolder({ 'app.mjs': source });
      const limited = ['sh', '-c', 'ulimit -f 1000; exec "$@"', 'sh', process.execPath, 'app.mjs'];
      const { stderr, code } = await runCliHere(folder, 'run', '--quiet', '--write-mode', writeMode, '--out', 'a.ctrace', '--', ...limited);
      expect([stderr, code]).toEqual(['', 7]);
      const { counts, lost, lostAtMost, gaps } = await readInfo(folder);
      expect(lostAtMost).toBe(lost);
      // Each call has at least five records.
      expect(lost).toBeGreaterThanOrEqual((100_000 - counts.tasks) * 5);
      expect(gaps).toEqual([expect.stringMatching(new RegExp(`: ${lost} records between .* were lost because writing them failed`))]);
    });

  it('ends with the exit code of the program if that deletes the folder of the run', async () => {
    const source = "import { rmSync } from 'node:fs';\nrmSync('.trace-concurrency', { recursive: true });\nprocess.exitCode = 7;";
    const { stdout, stderr, code } = await runCliHere(makeFolder({ 'clean.mjs': source }), 'run', '--write-mode', writeMode, 'clean.mjs');
    expect([stdout, stderr.split('\n').length, code]).toEqual(['', 2, 7]);
    expect(stderr).toContain('was deleted while the program ran, so there is no trace');
  });

  it.runIf(existsSync('/proc/self/fd'))('stops writing when a child process outlives the run', async () => {
    const child =
      'async function work() { await null; }\nsetInterval(async () => { for (let call = 0; call < 5000; call++) await work(); }, 50);';
    const parent = `
      import { spawn } from 'node:child_process';
      const child = spawn(process.execPath, ['child.mjs'], { detached: true, stdio: 'ignore' });
      child.unref();
      console.log(child.pid);
      setTimeout(() => {}, 500);`;
    const running = startCli(makeFolder({ 'child.mjs': child, 'app.mjs': parent }), 'run', '--quiet', '--write-mode', writeMode, 'app.mjs');
    const pid = Number(await running.output(''));
    try {
      await running.ended;
      await vi.waitFor(() => expect(deletedSegments(pid)).toEqual([]), { timeout: 60_000 });
      expect(existsSync(`/proc/${pid}`)).toBe(true);
    } finally {
      process.kill(pid, 'SIGKILL');
    }
  });
});

it('names processes and workers that were killed, but not those that the program stopped itself', async () => {
  const source = `
    import { fork, spawnSync } from 'node:child_process';
    import { once } from 'node:events';
    import { Worker } from 'node:worker_threads';
    if (process.argv[2] === 'idle') setInterval(() => process.send?.('ready'), 10);
    else if (process.argv[2] === 'killed') process.kill(process.pid, 'SIGKILL');
    else {
      const idle = fork(import.meta.filename, ['idle']);
      await once(idle, 'message');
      idle.kill('SIGKILL');
      const stopped = new Worker('setInterval(() => {}, 1000)', { eval: true });
      await once(stopped, 'online');
      await stopped.terminate();
      const killed = fork(import.meta.filename, ['killed']);
      await once(killed, 'exit');
      const { pid } = spawnSync(process.execPath, [import.meta.filename, 'killed']);
      const full = new Worker('const rows = []; for (;;) rows.push(new Array(1e5).fill(1.5));', {
        eval: true, name: 'full', resourceLimits: { maxOldGenerationSizeMb: 30 },
      });
      await once(full, 'error');
      console.log(killed.pid, pid);
    }`;
  const folder = makeFolder({ 'app.mjs': source });
  const { stdout } = await runCliHere(folder, 'run', '--quiet', '--out', 'a.ctrace', 'app.mjs');
  const [forked, synchronous] = stdout.trim().split(' ');
  expect((await readInfo(folder)).gaps).toEqual([
    expect.stringMatching(new RegExp(`^Process ${forked} .* was killed by SIGKILL`)),
    expect.stringMatching(new RegExp(`^Process ${synchronous} .* was killed by SIGKILL`)),
    expect.stringMatching(/^Worker \d+ \(full\) was ended by Node\.js: ERR_WORKER_OUT_OF_MEMORY\.$/),
  ]);
});

/** Deleted segments that the process still has open or mapped, so that they occupy disk space. */
function deletedSegments(pid: number): readonly string[] {
  const descriptors = join('/proc', String(pid), 'fd');
  const open = readdirSync(descriptors).map((name) => readlinkSync(join(descriptors, name)));
  const mapped = readFileSync(`/proc/${pid}/maps`, 'utf8').split('\n');
  return [...open, ...mapped].filter((file) => file.endsWith('.segment (deleted)'));
}
