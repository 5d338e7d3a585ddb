// The command line under a Node.js that is too old, and the choice of a Node.js with --node.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { onlyThorough } from '../../support/thorough.ts';
import { type Machine, makeMachine, withWarmCache } from '../support/oldNode.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { type Ending, root, run } from '../support/runs.ts';

function runOld({ cwd, env, oldCommandLine: [node, ...start] }: Machine, args: readonly string[]): Promise<Ending> {
  return run(node, [...start, ...args], { cwd, env });
}

describe('under a Node.js that is too old', () => {
  it('help and the version need no other Node.js', async () => {
    const machine = makeMachine();
    const [version, help] = await Promise.all([runOld(machine, ['--version']), runOld(machine, ['run', '--help'])]);
    expect(version).toMatchObject({ stdout: expect.stringMatching(/^\d+\.\d+\.\d+\n$/), stderr: '', code: 0 });
    expect(help).toMatchObject({ stdout: expect.stringMatching(/^Usage: trace-concurrency run/), stderr: '', code: 0 });
  });

  it('a command prints one error that names the version it needs, although a supported one is installed', async () => {
    const machine = makeMachine();
    machine.addSupportedNode('.nvm/versions/node/v26.1.0/bin/node');
    machine.write('app.mjs', 'console.log("ran")');
    const stderr = 'trace-concurrency: Node.js 20.11.0 is not supported; install Node.js 26 or newer\n';
    expect(await runOld(machine, ['run', 'app.mjs'])).toEqual({ stdout: '', stderr, code: 125, signal: null });
  });

  it('register lets the program run, and says in one line that it is not recorded', async () => {
    const { cwd, env, write } = makeMachine();
    write('app.mjs', 'console.log("ran")');
    const ending = await run(process.execPath, ['-r', './old.cjs', '-r', join(root, 'dist/register.cjs'), 'app.mjs'], { cwd, env });
    expect(ending).toMatchObject({ stdout: 'ran\n', stderr: expect.stringMatching(/^.*20\.11\.0 .* without recording\.\n$/), code: 0 });
  });
});

describe('--node with a command', () => {
  it.each<readonly [string, string]>([['node', 'first/node'], ...onlyThorough(['node24', 'bin/node24'], ['./node24', 'node24'])])(
    '%s is the node of the command, and the current folder is not put on the PATH',
    async (option, file) => {
      const { cwd, env, addSupportedNode } = withWarmCache(makeMachine());
      addSupportedNode(file);
      env.PATH = `${cwd}/first:${env.PATH}`;
      const args = ['run', '--quiet', '--node', option, '--', 'node', '-p', 'process.version + ":" + process.env.PATH'];
      const [version, ...folders] = (await runCliHere({ cwd, env }, ...args)).stdout.trim().split(':');
      expect(version).toBe(process.version);
      expect(folders).not.toContain(cwd);
    },
  );
});
