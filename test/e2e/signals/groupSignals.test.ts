// Signals that are sent to the command line, to its process group, and by a terminal.

import { describe, expect, it } from 'vitest';
import { isRunning } from '../../../src/host/runFolder/writers.ts';
import { listProcesses } from '../../../src/host/system/processes.ts';
import { type Machine, makeMachine, startInTerminal, startSession, withWarmCache } from '../support/oldNode.ts';
import { commandLine } from '../support/runs.ts';

const program = `
  for (const name of ['SIGINT', 'SIGTERM', 'SIGHUP', 'SIGQUIT', 'SIGUSR1', 'SIGUSR2']) process.on(name, () => console.log(name));
  process.stdin.on('data', (line) => { console.log('read', String(line).trim()); process.exit(7); });
  console.log('ready');`;

function prepare(): Machine {
  const machine = withWarmCache(makeMachine());
  machine.write('app.mjs', program);
  return machine;
}

const run = [process.execPath, commandLine, 'run', '--quiet'];

describe('a signal', () => {
  it.each<[string, readonly string[]]>([
    ['a program', [...run, 'app.mjs']],
    ['a command that has left the group', [...run, '--', 'setsid', process.execPath, 'app.mjs']],
  ])('to the process group, or only to the command line, reaches %s once', async (_, command) => {
    const machine = prepare();
    const { child, read, ended } = startSession(machine, command);
    await read('ready');
    const toGroup = ['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT', 'SIGUSR1'];
    // Signals are forwarded in their order, so a second copy of an earlier one would come before these.
    const toCommandLine = ['SIGUSR2', 'SIGUSR2', 'SIGTERM', 'SIGINT'];
    for (const [index, signal] of [...toGroup, ...toCommandLine].entries()) {
      process.kill(index < toGroup.length ? -child.pid! : child.pid!, signal);
      await read(signal);
    }
    child.stdin.write('end\n');
    expect(await ended).toMatchObject({ stdout: ['ready', ...toGroup, ...toCommandLine, 'read end\n'].join('\n'), stderr: '', code: 7 });
  });

  it('from a terminal reaches the program once, and so does one to the command line there', async () => {
    const machine = prepare();
    const { child, read, ended } = startInTerminal(machine, [...run, 'app.mjs']);
    await read('ready');
    child.stdin.write('\u0003');
    await read('SIGINT');
    process.kill(listProcesses().find(({ parentPid }) => parentPid === child.pid)!.pid, 'SIGQUIT');
    await read('SIGQUIT');
    child.stdin.write('end\n');
    const { stdout, code } = await ended;
    expect([stdout.match(/SIG\w+|read end/g), code]).toEqual([['SIGINT', 'SIGQUIT', 'read end'], 7]);
  });

  it('that kills the command line does not leave the shell that watches the group behind', async () => {
    const { child, read } = startSession(prepare(), [...run, 'app.mjs']);
    await read('ready');
    child.kill('SIGUSR2');
    await read('SIGUSR2');
    const children = listProcesses().filter(({ parentPid }) => parentPid === child.pid);
    expect(children).toHaveLength(2);
    child.kill('SIGKILL');
    // The program ends with its input.
    await expect.poll(() => children.filter(({ pid }) => isRunning(pid))).toEqual([]);
  });
});
