// The real processes and files of one simulated run.

import { type ChildProcess, spawn } from 'node:child_process';
import { closeSync, existsSync, openSync } from 'node:fs';
import { createServer, type Server } from 'node:net';
import { basename, join } from 'node:path';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { slotVariable, startedByUserVariable } from '../../model/schedule/contract.ts';
import { type Membership, membershipVariable, type Refusal, type Stdio } from '../../model/schedule/lockstep.ts';
import {
  type Launch,
  type Life,
  type Machine,
  NotSimulatedError,
  type RealCommand,
  type RealEnding,
} from '../../model/schedule/machine.ts';
import { forAudience } from '../../model/texts/audience.ts';
import { wordsOf } from '../../model/texts/copyNames.ts';
import { describeSystemError } from '../errors.ts';
import type { CommandLine } from '../launch/startProgram.ts';
import { guardGroup } from '../system/guards.ts';
import { descendantsOf, listProcesses } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { kindOfProgram, unseenProgramsIn } from './findProgram.ts';
import { OutputFile } from './outputFile.ts';
import { readLimits } from './seenLimits.ts';
import { ThreadSocket, type Wait } from './threadSocket.ts';

export interface MachineSetup extends Pick<Machine, 'names' | 'addresses' | 'bootsEarly' | 'notePresent' | 'disk'> {
  /** An empty folder with a short path. */
  readonly folder: string;
  readonly scheduler: string;
  readonly membership: Pick<Membership, 'root' | 'debuggedRoot' | 'folders' | 'guard' | 'isExplained'>;
  /** Gets the programs other than Node.js in the line of a shell, before it starts. It throws if they may not run. */
  admitPrograms(names: readonly string[]): void;
  /** For the commands of `--start` and the main program. */
  commandLineOf(launch: Launch, life: Life): CommandLine;
  /** In real time, for each start and each turn; null for none. */
  readonly limitMs: number | null;
  /** The id of the node that waits for a debugger. */
  readonly debugged: string | null;
  /** Whether to look for the other processes of each command. */
  readonly checksProcesses: boolean;
  readonly signal: AbortSignal;
}

const watchMs = 250;
const shellStdio: readonly Stdio[] = [{ kind: 'ignore' }, { kind: 'inherit', fd: 1 }, { kind: 'inherit', fd: 2 }];

export class RealMachine implements Machine {
  readonly root: string;
  readonly names: Machine['names'];
  readonly addresses: Machine['addresses'];
  readonly bootsEarly: boolean;
  readonly disk: Machine['disk'];
  /** By the pid of each simulated command: when it was killed, in the time of the trace. */
  readonly endsMs: Map<number, number> = new Map();
  readonly #setup: MachineSetup;
  readonly #server: Server;
  readonly #commands = new Map<number, Command>();
  readonly #threads: ThreadSocket[] = [];
  readonly #outputs: OutputFile[] = [];
  readonly #watch: NodeJS.Timeout;
  #waiting: { readonly sinceMs: number; resolve(late: null): void; reject(error: unknown): void } | undefined;
  #failure: unknown;

  constructor(setup: MachineSetup) {
    this.#setup = setup;
    this.root = setup.membership.root;
    ({ names: this.names, addresses: this.addresses, bootsEarly: this.bootsEarly, disk: this.disk } = setup);
    this.#server = createServer((socket) => this.#threads.push(new ThreadSocket(socket, this.#wait, (thread) => this.#greet(thread))));
    this.#server.on('error', (error) =>
      this.#giveUp(new NotSimulatedError(`${setup.folder}: no socket can be created: ${describeSystemError(error)}`)),
    );
    this.#server.listen(this.#socketPath);
    this.#watch = setInterval(() => this.#look(), watchMs);
  }

  launch(launch: Launch, life: Life): RealCommand | Refusal {
    const { membership, scheduler, debugged } = this.#setup;
    const spawned = launch.kind === 'spawned' ? launch.command : undefined;
    const [file, args, given] = spawned
      ? [spawned.file, spawned.args.slice(1), parsePairs(spawned.environment)]
      : this.#setup.commandLineOf(launch, life);
    const cwd = spawned?.cwd ?? membership.root;
    const kind = existsSync(cwd) ? kindOfProgram(file, args, cwd, given) : 'missing';
    if (kind === 'missing' && spawned !== undefined) return { error: 'ENOENT' };
    const program = basename(args[0] === '-c' ? (wordsOf(args[1]!).find((word) => !word.includes('=')) ?? file) : file);
    if (kind === 'missing') throw new NotSimulatedError(`the command ${program} was not found`);
    if (kind === 'other')
      throw new NotSimulatedError(`${spawned ? 'a node starts' : 'a command is'} ${program}, but only Node.js is simulated`);
    this.#setup.admitPrograms(unseenProgramsIn([file, args, given], cwd));
    const { pid, parentPid, traceMs } = life;
    const own: Membership = {
      ...membership,
      scheduler,
      socket: this.#socketPath,
      key: pid,
      pid,
      parentPid,
      traceMs,
      waitsForDebugger: debugged === life.id,
    };
    const options = given.NODE_OPTIONS?.includes(scheduler) ? given.NODE_OPTIONS : withPreload(given.NODE_OPTIONS, scheduler);
    const ofRun = { [slotVariable]: this.#setup.folder, ...(spawned && { [startedByUserVariable]: '1' }) };
    const env = { ...given, ...ofRun, NODE_OPTIONS: options, [membershipVariable]: JSON.stringify(own) };
    const parent = launch.kind === 'spawned' ? (launch.parent as Command) : undefined;
    const wanted = spawned?.stdio ?? shellStdio;
    const console = parent === undefined ? this.#openOutput(null) : undefined;
    const outputs = wanted.map((each, fd) => {
      if (each.kind === 'inherit') return each.fd === 0 ? undefined : (console ?? parent!.outputs[each.fd]);
      return each.kind === 'pipe' && (fd === 1 || fd === 2) ? this.#openOutput(each.id) : undefined;
    });
    const files = wanted.map((each) => (each.kind === 'file' ? openSync(each.path, 'a') : undefined));
    // The other pipes stay empty, but the child must find them.
    const stdio = wanted.map((each, fd) => outputs[fd]?.descriptor ?? files[fd] ?? ('id' in each ? 'pipe' : 'ignore'));
    const child = spawn(file, args, { cwd, env, stdio, detached: true, ...(spawned && { argv0: spawned.args[0]! }) });
    child.once('exit', guardGroup(child.pid, 0));
    for (const descriptor of files) if (descriptor !== undefined) closeSync(descriptor);
    const command = new Command(child, life.name, outputs, this.#wait, (endMs) => this.endsMs.has(pid) || this.endsMs.set(pid, endMs));
    this.#commands.set(pid, command);
    return command;
  }

  notePresent(traceMs: number): void {
    this.#setup.notePresent(traceMs);
  }

  readRealFiles(): readonly string[] {
    return readLimits(this.#setup.folder).flatMap(([kind, name]) => (kind === 'realFile' ? name : []));
  }

  /** What the commands have printed to the console while a turn goes on. */
  readConsole(): string {
    return this.#outputs.flatMap((output) => (output.pipe === null ? [...output.read()].map(({ text }) => text) : [])).join('');
  }

  /** Resolves when all processes have ended. */
  async dispose(): Promise<void> {
    clearInterval(this.#watch);
    for (const command of this.#commands.values()) command.killProcesses();
    await Promise.all([...this.#commands.values()].map(({ ending }) => ending));
    for (const resource of [...this.#threads, ...this.#outputs]) resource.close();
    await new Promise((closed) => this.#server.close(closed));
  }

  get #socketPath(): string {
    return join(this.#setup.folder, 's');
  }

  /** The coordinator waits for one thing at a time. */
  readonly #wait: Wait = (promise) =>
    new Promise((resolve, reject) => {
      const failure = this.#failure ?? this.#setup.signal.reason;
      if (failure !== undefined) return reject(failure);
      const waiting = { sinceMs: performance.now(), resolve, reject };
      this.#waiting = waiting;
      void promise.then((result) => {
        if (this.#waiting === waiting) this.#waiting = undefined;
        resolve(result);
      });
    });

  #look(): void {
    const { limitMs, signal } = this.#setup;
    if (signal.aborted) this.#giveUp(signal.reason);
    else if (limitMs !== null && performance.now() - (this.#waiting?.sinceMs ?? Number.POSITIVE_INFINITY) > limitMs)
      this.#waiting!.resolve(null);
  }

  #giveUp(failure: unknown): void {
    this.#failure ??= failure;
    this.#waiting?.reject(failure);
  }

  #greet(thread: ThreadSocket): void {
    const { key, threadId, realPid } = thread.hello;
    const command = this.#commands.get(key)!;
    const isSecond = threadId === 0 && (command.main?.isOpen === true || (this.#setup.checksProcesses && command.hasOthersThan(realPid)));
    if (isSecond)
      this.#giveUp(
        new NotSimulatedError(
          forAudience({
            terminal: `${command.name} starts several programs at once. Give each its own --start`,
            editor: `${command.name} starts several programs at once. Add each program to the cluster as its own command`,
          }),
        ),
      );
    else command.greet(thread);
  }

  #openOutput(pipe: string | null): OutputFile {
    this.#outputs.push(new OutputFile(join(this.#setup.folder, `${this.#outputs.length}.txt`), pipe));
    return this.#outputs.at(-1)!;
  }
}

class Command implements RealCommand {
  readonly name: string;
  /** By descriptor. */
  readonly outputs: readonly (OutputFile | undefined)[];
  readonly ending: Promise<RealEnding>;
  main: ThreadSocket | undefined;
  readonly #child: ChildProcess;
  readonly #distinct: readonly OutputFile[];
  readonly #wait: Wait;
  readonly #onKill: (traceMs: number) => unknown;
  /** By thread id: a thread that has not been taken yet, or the call that waits for it. */
  readonly #greetings = new Map<number, PromiseWithResolvers<ThreadSocket>>();
  #isKilled = false;

  constructor(child: ChildProcess, name: string, outputs: Command['outputs'], wait: Wait, onKill: (traceMs: number) => unknown) {
    this.#child = child;
    this.name = name;
    this.outputs = outputs;
    this.#distinct = [...new Set(outputs.filter((output) => output !== undefined))];
    this.#wait = wait;
    this.#onKill = onKill;
    for (const pipe of child.stdio) pipe?.on('error', () => undefined);
    this.ending = new Promise((resolve) => {
      child.once('error', () => resolve({ code: 127, signal: null }));
      child.once('exit', (code, signal) => resolve({ code, signal }));
    });
  }

  greet(thread: ThreadSocket): void {
    if (thread.hello.threadId === 0) this.main = thread;
    this.#greetingOf(thread.hello.threadId).resolve(thread);
  }

  async nextThread(threadId: number): Promise<ThreadSocket | RealEnding> {
    const next = await this.#wait(Promise.race([this.#greetingOf(threadId).promise, this.ending]));
    this.#greetings.delete(threadId);
    if (next !== null) return next;
    const what = threadId === 0 ? this.name : `a worker of ${this.name}`;
    throw new NotSimulatedError(
      forAudience({
        terminal: `${what} has neither ended nor run a file of this project within the time of --timeout`,
        editor: `${what} has neither ended nor run a file of this project in time`,
      }),
    );
  }

  readOutput(): ReturnType<RealCommand['readOutput']> {
    return this.#distinct.flatMap((output) => [...output.read()]);
  }

  kill(traceMs: number): void {
    this.#onKill(traceMs);
    this.killProcesses();
  }

  killProcesses(): void {
    const { pid, stdio } = this.#child;
    // It throws if the group is empty.
    if (!this.#isKilled && pid !== undefined) valueOrNull(() => process.kill(-pid, 'SIGKILL'));
    this.#isKilled = true;
    for (const pipe of stdio) pipe?.destroy();
  }

  /** Whether it has a process that is neither a wrapper nor a helper of this one. */
  hasOthersThan(pid: number): boolean {
    if (pid === this.#child.pid) return false;
    const all = listProcesses();
    const own = new Set([pid, ...descendantsOf(pid, all).map((each) => each.pid)]);
    return descendantsOf(this.#child.pid!, all).some(
      (other) => !own.has(other.pid) && !descendantsOf(other.pid, all).some((each) => each.pid === pid),
    );
  }

  #greetingOf(threadId: number): PromiseWithResolvers<ThreadSocket> {
    if (!this.#greetings.has(threadId)) this.#greetings.set(threadId, Promise.withResolvers());
    return this.#greetings.get(threadId)!;
  }
}

function parsePairs(pairs: readonly string[]): NodeJS.ProcessEnv {
  return Object.fromEntries(pairs.map((pair) => [pair.slice(0, pair.indexOf('=')), pair.slice(pair.indexOf('=') + 1)]));
}
