// Whatever runs a program more than once blocks other hosts and programs from its first run.

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { canRunWithoutNetwork, withoutNetwork } from '../../support/withoutNetwork.ts';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { writeFiles } from '../projects/project.ts';
import { launchHere } from '../support/launchHere.ts';
import { commandLine, run } from '../support/runs.ts';

const node = process.execPath;
const pay = "fetch('http://pay.test:8000/charges', { method: 'POST' })";

/** Runs the command line in a world with other machines. Returns its result, and what has arrived at these. */
async function runInWorld(files, ...args) {
  const report = `const { status, stderr } = child_process.spawnSync(process.execPath, process.argv.slice(2), { cwd: process.argv[1], encoding: 'utf8' });
    console.log(JSON.stringify({ status, stderr }));`;
  const { stdout } = await run(
    ...withoutNetwork(node, 'guard/world.mjs', '', node, '-e', report, writeFiles(makeFolder(), files), commandLine, ...args),
  );
  return JSON.parse(stdout);
}

describe.skipIf(!canRunWithoutNetwork())('in a namespace without a network', () => {
  it.each([[['explore']], [['run', '--instances', 'auto']], [['explore', '--all']], [['explore', '--faults=all', '--instances=auto']]])(
    '%j sends nothing to another host, even if the program ignores the error',
    async (args) => {
      const result = await runInWorld({ 'app.js': `${pay}.catch(() => {});` }, ...args, 'app.js');
      expect(result).toEqual({ status: 2, stderr: expect.stringContaining('add --allow pay.test\n'), arrived: [] });
    },
  );

  it('a search reaches a host that is allowed, and its run without the scheduler reaches no other', async () => {
    const program = `const { existsSync, writeFileSync } = require('node:fs');
      const [isLater, mark] = [existsSync(process.argv[2]), () => writeFileSync(process.argv[2], '')];
      mark();
      fetch(isLater ? 'http://db.test:8000' : 'http://pay.test:8000').finally(() => process.exit(1));`;
    const mark = join(makeFolder(), 'mark');
    const result = await runInWorld({ 'app.js': program }, 'explore', '--runs=1', '--allow=pay.test', 'app.js', mark);
    expect(result).toMatchObject({ status: 2, arrived: ['dns 192.0.2.53 pay.test', 'tcp 192.0.2.8 8000'] });
  });

  it.each([[['node_modules/tool/cli.js']], [['--faults=pause', '--start=node node_modules/tool/cli.js']]])(
    'explore %j blocks the connection of a tool, and goes on unasked',
    async (options) => {
      const tool = `${pay}.catch(() => {}).then(() => require(process.cwd() + '/app.js'));`;
      const files = {
        'node_modules/tool/cli.js': tool,
        'app.js': "const server = require('node:net').createServer().listen(0); setTimeout(() => server.close(), 50);",
      };
      const result = await runInWorld(files, 'explore', '--runs=2', ...options);
      expect(result).toMatchObject({ status: 0, arrived: [] });
    },
  );
});

describe.skipIf(process.platform === 'win32')('a program other than Node.js', () => {
  function createProject() {
    const log = join(makeFolder(), 'log');
    const tool = `require('node:child_process').spawnSync('touch', ['${log}']); require(process.cwd() + '/quiet.js');`;
    const cwd = writeFiles(makeFolder(), {
      'app.js': `require('node:child_process').exec('echo ran | tee -a ${log}');`,
      'quiet.js': '',
      'node_modules/tool/cli.js': tool,
    });
    return { cwd, log };
  }

  it.each([
    [['app.js'], 'tee'],
    [['--', 'node', 'node_modules/tool/cli.js'], 'touch'],
    [['--', 'sh', '-c', 'touch LOG; node quiet.js'], 'touch'],
    [['--faults=all', '--start', 'touch LOG; node quiet.js'], 'touch'],
  ])('does not start in explore %j without consent', async (args, name) => {
    const { cwd, log } = createProject();
    const { code, stderr } = await launchHere(cwd, ['explore', ...args.map((word) => word.replace('LOG', log))]);
    expect([code, stderr, existsSync(log)]).toEqual([2, expect.stringContaining(`add --allow ${name}\n`), false]);
  });

  it.skipIf(process.platform !== 'linux').each([
    ['y\r', 0, 'ran\nran\n'],
    ['\r', 2, ''],
  ])('is asked for in a terminal, where %j gives the exit code %d', async (answer, code, logged) => {
    const { cwd, log } = createProject();
    const terminal = spawn('script', ['-qec', `"${node}" "${commandLine}" explore --runs=2 --jobs=1 app.js`, '/dev/null'], { cwd });
    onTestFinished(() => void terminal.kill('SIGKILL'));
    let shown = '';
    terminal.stdout.on('data', (text) => {
      shown += text;
    });
    await vi.waitUntil(() => shown.includes('(y/N)'), { timeout: 60_000 });
    terminal.stdin.write(answer);
    expect(await once(terminal, 'exit')).toEqual([code, null]);
    expect(existsSync(log) ? readFileSync(log, 'utf8') : '').toBe(logged);
  });
});

it.skipIf(process.platform !== 'linux')('an addon that can open sockets is not loaded without consent', async () => {
  const cwd = writeFiles(makeFolder(), {
    'app.js': "try { process.dlopen({ exports: {} }, require('node:path').resolve('node_modules/queue/addon.node')); } catch {}",
    'node_modules/queue/package.json': '{}',
  });
  // Bash imports `socket`, as such an addon does.
  symlinkSync('/bin/bash', join(cwd, 'node_modules/queue/addon.node'));
  const { code, stderr } = await launchHere(cwd, ['explore', '--runs=2', 'app.js']);
  expect([code, stderr]).toEqual([2, expect.stringContaining('add --allow queue\n')]);
});
