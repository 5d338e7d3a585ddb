// `trace-concurrency attach`: records a running process, and leaves every other process alone.

import { once } from 'node:events';
import { copyFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Server } from 'node:net';
import { join } from 'node:path';
import { describe, expect, it, onTestFinished } from 'vitest';
import { listeningPorts } from '../../../src/host/attach/listeningPorts.ts';
import { listOpenFiles, readStat } from '../../../src/host/system/processes.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { nodes } from '../../support/nodes.ts';
import { commandLine, makeFolder, type Running, start } from '../../unit/cli/commandLine.ts';
import { expectRefusal, startProgram } from '../support/attachedProgram.ts';
import { longDeadlines, preload } from '../support/longLimits.ts';

const shortDeadlines = preload('const now = performance.now.bind(performance); performance.now = () => now() * 5;');

function startAttach(folder: string, ...args: readonly string[]): Running {
  return start(folder, process.execPath, [longDeadlines, commandLine, 'attach', ...args]);
}

async function attach(program: Running, folder = makeFolder()): Promise<Running> {
  const cli = startAttach(folder, '--live-edit', '--out', 'run.ctrace', String(program.child.pid));
  expect(String(await once(cli.child.stderr!, 'data'))).toContain('Recording process');
  return cli;
}

let questions = 0;

async function ask(program: Running): Promise<string | undefined> {
  const question = `question ${++questions}`;
  program.child.stdin!.write(`${question}\n`);
  const [answer] = await Promise.race([once(program.child.stdout!, 'data'), program.ended.then(({ stderr }) => [stderr])]);
  return String(answer).replace(`${question}: `, '').trim();
}

function isRecording({ child: { pid } }: Running): boolean {
  return listOpenFiles(pid!).some((path) => path.includes('.segment'));
}

async function listen(): Promise<{ server: Server; port: number }> {
  const server = createServer().listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');
  return { server, port: (server.address() as AddressInfo).port };
}

describe('attach', () => {
  it.each(nodes)('records a process of Node $version with its inspector closed, until it is detached', async ({ path, version }) => {
    const [program, folder] = [await startProgram(undefined, path), makeFolder()];
    const cli = await attach(program, folder);
    expect(await ask(program)).toBe('inspector false, child true, probes false');
    cli.child.kill('SIGINT');
    const { code, stderr } = await cli.ended;
    expect([code, stderr]).toEqual([0, expect.stringContaining('Detached after')]);
    expect(stderr).not.toMatch(/never settled|damaged/i);
    const hasLiveEdit = version !== '26';
    expect(stderr).toContain(`loaded code: ${hasLiveEdit ? '' : 'answer (attached.mjs), '}serve (attached.mjs).`);
    const { lanes } = loadTrace(join(folder, 'run.ctrace')).trace;
    expect(lanes.some(({ name }) => name === 'answer')).toBe(hasLiveEdit);
    await expect.poll(() => isRecording(program)).toBe(false);
    expect(await ask(program)).toBe('inspector false, child false, probes false');
  });

  it('stops recording if it is killed, and refuses to attach again, before and after', async () => {
    const program = await startProgram();
    const cli = await attach(program);
    await expectRefusal(program, 'it is already being recorded');
    cli.child.kill('SIGKILL');
    await expect.poll(() => isRecording(program)).toBe(false);
    await expectRefusal(program, 'was recorded before');
    expect(await ask(program)).toContain('inspector false');
  });

  it('leaves an open inspector open, and ends with the program', async () => {
    const { server, port } = await listen();
    server.close();
    const program = await startProgram([`--inspect=${port}`]);
    const cli = await attach(program);
    expect(await ask(program)).toContain('inspector true');
    program.child.stdin!.end();
    expect((await cli.ended).stderr).toContain('Exit code 0');
  });

  it('leaves the inspector of a blocked process closed if it is cancelled', async () => {
    const folder = makeFolder();
    const code = `console.log('ready');
      while (!fs.existsSync('continue')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20);
      process.stdin.on('data', () => setImmediate(() => setImmediate(() => console.log(typeof __tc$, inspector.url()))));`;
    const program = start(folder, process.execPath, ['--inspect-port=0', '-e', code]);
    await program.output('ready');
    const cli = startAttach(folder, String(program.child.pid));
    await once(program.child.stderr!, 'data');
    cli.child.kill('SIGINT');
    expect((await cli.ended).stderr).toContain('cancelled');
    expect(listeningPorts(program.child.pid!).own).toEqual([]);
    writeFileSync(join(folder, 'continue'), '');
    expect(await ask(program)).toBe('undefined undefined');
  });

  /** Starts a process that is blocked in a system call until the returned function is called. */
  async function startBlocked() {
    const folder = makeFolder();
    const code = `console.log('ready');
      child_process.execSync('until [ -e continue ] || [ ! -d "$PWD" ]; do sleep 0.05; done');
      process.stdin.on('data', () => setImmediate(() => setImmediate(() => console.log(inspector.url()))));`;
    const program = start(folder, process.execPath, ['--inspect-port=0', '-e', code]);
    const unblock = () => writeFileSync(join(folder, 'continue'), '');
    onTestFinished(unblock);
    await program.output('ready');
    const cli = start(folder, process.execPath, [shortDeadlines, commandLine, 'attach', String(program.child.pid)]);
    expect(String(await once(cli.child.stderr!, 'data'))).toContain('Waiting until its inspector is closed');
    return { program, cli, unblock };
  }

  it('stays with a process that is blocked in a system call, and closes its inspector afterwards', async () => {
    const { program, cli, unblock } = await startBlocked();
    unblock();
    expect(String(await once(cli.child.stderr!, 'data'))).toContain('Recording process');
    expect(await ask(program)).toBe('undefined');
  });

  it('says how to close the inspector if it is interrupted before it could', async () => {
    const { cli } = await startBlocked();
    cli.child.kill('SIGINT');
    expect(await cli.ended).toMatchObject({ code: 125, stderr: expect.stringContaining('enter "exec process._debugEnd()"') });
  });

  it('ends if the program handles the signal itself', async () => {
    const program = await startProgram(['--inspect-port=0', preload("process.on('SIGUSR1', () => {})")]);
    const cli = start(makeFolder(), process.execPath, [shortDeadlines, commandLine, 'attach', String(program.child.pid)]);
    expect(await cli.ended).toMatchObject({ code: 125, stderr: expect.stringContaining('it handles SIGUSR1 itself') });
  });

  it('closes an inspector that opens on an address which the program has chosen at run time', async () => {
    const program = await startProgram([preload("import { open, close } from 'node:inspector'; open(0, '127.0.0.2'); close()")]);
    await expectRefusal(program, 'expected 127.0.0.1, and was closed again');
    expect(await ask(program)).toContain('inspector false');
  });

  it('does not signal a process whose options may be hidden in a file', async () => {
    const file = join(makeFolder({ '.env': 'NODE_OPTIONS=--inspect-port=127.0.0.2:0' }), '.env');
    await expectRefusal(await startProgram([`--env-file=${file}`]), '.env may have configured its inspector');
  });

  it('does not signal a suspended process', async () => {
    const program = await startProgram();
    program.child.kill('SIGSTOP');
    onTestFinished(() => void program.child.kill('SIGCONT'));
    await expect.poll(() => readStat(program.child.pid!)?.[0]).toBe('T');
    await expectRefusal(program, 'it is suspended');
    program.child.kill('SIGCONT');
    expect(await ask(program)).toContain('inspector false');
  });

  it('does not use the inspector port if another process has it', async () => {
    await expectRefusal(await startProgram([`--inspect-port=${(await listen()).port}`]), 'another process uses port');
  });

  it.each([
    ['--inspect-port=127.0.0.2:0', 'would listen on 127.0.0.2'],
    ['--title=node', 'process.title has overwritten its options'],
    ['--inspect-publish-uid=stderr', 'does not publish'],
    ['--disable-sigusr1', 'does not handle SIGUSR1'],
  ])('does not signal a process with %s', async (option, reason) => {
    await expectRefusal(await startProgram([option]), reason);
  });

  it.each([
    ['bash', 'expected Node.js'],
    ['node', 'is not Node.js'],
  ])('does not signal a shell that is named %s', async (name, reason) => {
    const folder = makeFolder();
    copyFileSync('/bin/bash', join(folder, name));
    const shell = start(folder, join(folder, name), ['-c', 'trap exit USR1; echo ready; read']);
    await shell.output('ready');
    await expectRefusal(shell, reason);
  });
});
