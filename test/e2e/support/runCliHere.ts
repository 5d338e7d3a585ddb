// Calls the built command line in this process, because starting one takes most of the CPU time of a command.

import childProcess from 'node:child_process';
import { once } from 'node:events';
import { createRequire } from 'node:module';
import { dirname, join } from 'node:path';
import { Writable } from 'node:stream';
import { vi } from 'vitest';
import { commandLine, type ProcessResult } from '../../unit/cli/commandLine.ts';

const built = dirname(commandLine);
const { main } = createRequire(commandLine)(join(built, 'commandLine.cjs')) as typeof import('../../../src/cli/main.ts');
const saveNoCode = (): void => {};
const streamNames = ['stdout', 'stderr'] as const;

interface Place {
  readonly cwd: string;
  readonly env?: NodeJS.ProcessEnv;
  /** The folder with the tracer. */
  readonly dist?: string;
}

/**
 * Like `runCli`. The output of a program comes before that of the command line. Calls must not overlap, because each changes the current
 * folder. Commands that get a signal or input, have `--invariants` or export to stdout need a process of their own.
 */
export async function runCliHere(place: string | Place, ...args: readonly string[]): Promise<ProcessResult> {
  const { cwd, env = process.env, dist = built } = typeof place === 'string' ? { cwd: place } : place;
  const before = { cwd: process.cwd(), env: process.env, listeners: processListeners() };
  const [own, program] = [captureOwnOutput(), captureProgram()];
  process.chdir(cwd);
  process.env = env;
  try {
    await main(args, dist, saveNoCode);
    const { stdout, stderr } = await program.output();
    const code = program.signal === null ? Number(process.exitCode ?? 0) : null;
    return { stdout: stdout + own.stdout, stderr: stderr + own.stderr, code, signal: program.signal };
  } finally {
    for (const spy of [...own.spies, ...program.spies]) spy.mockRestore();
    for (const [name, listener] of processListeners()) process.off(name, listener);
    for (const [name, listener] of before.listeners) process.on(name, listener);
    process.chdir(before.cwd);
    process.env = before.env;
    process.exitCode = undefined;
  }
}

function processListeners() {
  const names = process.eventNames().filter((name) => name === 'exit' || String(name).startsWith('SIG'));
  return names.flatMap((name) => process.rawListeners(name).map((listener) => [name, listener]));
}

function captureOwnOutput() {
  const output = { stdout: '', stderr: '' };
  const spies = streamNames.map((name) => {
    const stream = new Writable({
      write(chunk: Buffer, _encoding, done) {
        output[name] += chunk.toString();
        done();
      },
    });
    return vi.spyOn(process, name, 'get').mockReturnValue(stream as never);
  });
  return Object.assign(output, { spies });
}

/** Gives pipes to a program that would inherit the standard streams, and notes the signal with which the command line ends like it. */
function captureProgram() {
  const [{ spawn }, { kill }] = [childProcess, process];
  const [output, closed] = [{ stdout: '', stderr: '' }, []];
  const program = { signal: null, output: () => Promise.allSettled(closed).then(() => output) };
  const spawnWithPipes = (file, args, options) => {
    if (options?.stdio !== 'inherit') return spawn(file, args, options);
    const child = spawn(file, args, { ...options, stdio: 'pipe' });
    child.stdin?.end();
    for (const name of streamNames) child[name]?.setEncoding('utf8').on('data', (text) => (output[name] += text));
    closed.push(once(child, 'close').catch(() => {}));
    return child;
  };
  const killOthers = (pid, signal) =>
    pid === process.pid && signal !== 0 ? Boolean(Object.assign(program, { signal })) : kill(pid, signal);
  const spies = [
    vi.spyOn(childProcess, 'spawn').mockImplementation(spawnWithPipes),
    vi.spyOn(process, 'kill').mockImplementation(killOthers),
  ];
  return Object.assign(program, { spies });
}
