// Records the start and exit of child processes at their native handles, and passes the tracer on to those that run Node.js.

import { resolve } from 'node:path';
import { optionsFromEnvFiles } from '../../model/contract/envFiles.ts';
import { type LaunchContract, launchVariable } from '../../model/contract/launch.ts';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { refusesPreload } from '../../model/contract/permission.ts';
import { outlineCommand } from '../../model/texts/commandOutline.ts';
import { maskCommand } from '../../model/texts/secrets.ts';
import { baseName } from '../../model/trace/sourceLocation.ts';
import { bindingWithoutWarning, processHandles } from '../base/bindingWithoutWarning.ts';
import { guarded } from '../base/guard.ts';
import { readNodeOptions } from '../base/ignoredNodeOptions.ts';
import { isReadable } from '../base/isReadable.ts';
import { intercept, observeInstance } from '../base/patch.ts';
import { externalPipesOfChild } from '../base/pipeIds.ts';
import { getSymbolProperty } from '../base/properties.ts';
import type { Recorder } from '../recording/recorder.ts';
import { dataPipesOf } from './dataPipes.ts';
import type { Feature, Tracer } from './feature.ts';
import { topicOf } from './topics.ts';

const maxCommandLength = 1000;

interface ProcessHandle {
  readonly pid?: number;
}

/** @returns the environment as `name=value` pairs; includes the tracer if the command supports the preload */
type AddTracer = (options: SpawnOptions) => string[];

/** @returns the command line as it is recorded */
type Describe = (options: SpawnOptions) => string;

/** Records whether the environment of a child is that of another run. */
type NoteOtherRun = (pid: number, envPairs: readonly string[]) => void;

interface SpawnOptions {
  readonly file?: unknown;
  readonly args?: unknown;
  readonly cwd?: unknown;
  readonly envPairs?: unknown;
  readonly stdio?: unknown;
}

export const childSource: Feature = { name: 'child processes', level: 'watch', start: installChildProcesses };

/**
 * Adds the tracer to the environment at the last moment: in the native handle of a child process, and in the native binding of
 * the synchronous calls. In higher layers the program could see it, in options, `spawnargs` or diagnostics channels.
 */
function installChildProcesses(tracer: Tracer): void {
  const { recorder, contract } = tracer;
  const addTracer: AddTracer = (options) => addTracerToPairs(options, tracer);
  const describe: Describe = (options) => describeCommand(options, contract.recordsArguments === true);
  const noteOtherRun: NoteOtherRun = (pid, envPairs) => {
    if (envPairs.some((pair) => isOfOtherRun(pair, contract))) recorder.observe('childOfOtherRun', 0, { pid });
  };
  guarded('child processes', () => patchSpawn(recorder, addTracer, describe, noteOtherRun));
  guarded('child processes', () => patchSpawnSync(tracer, addTracer, describe, noteOtherRun));
  intercept(process, 'execve', (execve, self, args) => {
    recorder.flush();
    const environment = args[2] === undefined ? process.env : args[2];
    return Reflect.apply(
      execve,
      self,
      isValidEnvironment(environment) ? [args[0], args[1], addTracerToObject(environment, contract)] : args,
    );
  });
}

function patchSpawn(recorder: Recorder, addTracer: AddTracer, describe: Describe, noteOtherRun: NoteOtherRun): void {
  intercept(processHandles(), 'spawn', (spawn, handle: ProcessHandle, args) => {
    if (recorder.isSuppressed) return Reflect.apply(spawn, handle, args) as unknown;
    // Newer Node.js versions pass separate arguments instead of options: file, args, cwd, environment, …
    const isOptions = typeof args[0] === 'object' && args[0] !== null;
    const options: SpawnOptions = isOptions
      ? (args[0] as SpawnOptions)
      : { file: args[0], args: args[1], cwd: args[2], envPairs: args[3], stdio: args[4] };
    const envPairs = addTracer(options);
    const time = recorder.now();
    const error: unknown = Reflect.apply(
      spawn,
      handle,
      isOptions ? [withEnvironment(options, envPairs)] : args.slice(0, 3).concat([envPairs], args.slice(4)),
    );
    guarded('child processes', () => {
      if (error !== 0) return;
      recordSpawn(recorder, time, handle, describe(options));
      noteOtherRun(handle.pid ?? 0, envPairs);
    });
    return error;
  });
}

function recordSpawn(recorder: Recorder, time: number, handle: ProcessHandle, command: string): void {
  const pid = handle.pid ?? 0;
  recorder.begin(command.length).spawnProcess(time, pid, command);
  const owner = getSymbolProperty(handle, 'owner_symbol') as { readonly killed?: unknown } | undefined;
  observeInstance('child processes', handle, 'onexit', {
    before(_handle, { 0: code, 1: signal }) {
      recordExit(recorder, pid, code, signal);
      if (owner?.killed !== true) noteKilled(recorder, pid, command, signal);
    },
  });
}

function recordExit(recorder: Recorder, pid: number, code: unknown, signal: unknown): void {
  recorder.begin(20).processExited(recorder.now(), pid, typeof code === 'number' ? code : 0, typeof signal === 'string' ? signal : '');
}

/** Signals that ask a program to stop, which is no reason to worry. */
const stopSignals: ReadonlySet<unknown> = new Set(['SIGTERM', 'SIGINT', 'SIGHUP', 'SIGQUIT']);

/** Says that a child process was killed, for example because the system ran out of memory. The program may have ignored that. */
function noteKilled(recorder: Recorder, pid: number, command: string, signal: unknown): void {
  if (typeof signal !== 'string' || signal === '' || stopSignals.has(signal)) return;
  recorder.note(`Process ${pid} (${command}) was killed by ${signal} before it had finished.`);
}

interface SyncResult {
  readonly pid?: number;
  readonly status?: number | null;
  readonly signal?: string | null;
  /** Set if Node.js has stopped the process, for example after the timeout. */
  readonly error?: number;
}

/** Patches the native function that `spawnSync`, `execSync` and `execFileSync` call. Only `process.binding` gives access to it. */
function patchSpawnSync(tracer: Tracer, addTracer: AddTracer, describe: Describe, noteOtherRun: NoteOtherRun): void {
  const { recorder } = tracer;
  const binding = bindingWithoutWarning('spawn_sync');
  intercept(binding, 'spawn', (spawn, self, args: [SpawnOptions]) => {
    if (recorder.isSuppressed) return Reflect.apply(spawn, self, args) as SyncResult;
    const options = args[0];
    const time = recorder.now();
    const envPairs = addTracer(options);
    const result = Reflect.apply(spawn, self, [withEnvironment(options, envPairs)]) as SyncResult;
    guarded('child processes', () => {
      const { pid = 0, status, signal, error } = result;
      if (pid === 0) return;
      const command = describe(options);
      recorder.begin(command.length).spawnProcess(time, pid, command);
      noteOtherRun(pid, envPairs);
      recordExit(recorder, pid, status, signal);
      recordSyncCall(tracer, time, options);
      if (error === undefined) noteKilled(recorder, pid, command, signal);
    });
    return result;
  });
}

/** Records the line and the function of the call. The stack needs no budget, because starting the child has cost much more. */
function recordSyncCall({ recorder, stacks }: Tracer, startNs: number, options: SpawnOptions): void {
  const stack = stacks.places?.callerAndCallees();
  const entry = stack?.through.findLast(({ script }) => script === 'node:child_process');
  const call = entry?.name.split('.').at(-1) || 'spawnSync';
  const command = outlineCommand(commandOf(options));
  // The last argument of a shell is its command line, which can start with variables.
  const words = call === 'execSync' ? command[command.length - 1]!.split(' ') : command;
  const program = baseName(words.find((word) => word !== '' && !word.includes('=')) ?? '').replaceAll(/["']/g, '');
  const name = `${call} ${program}`.trimEnd();
  recorder.observe('syncChild', stacks.siteOf(stack?.frame), { startNs, name });
}

/** Keeps the prototype, which is null for options of Node.js: the native call must not find additions to `Object.prototype`. */
function withEnvironment(options: SpawnOptions, envPairs: readonly string[]): SpawnOptions {
  return Object.assign(Object.create(Object.getPrototypeOf(options) as object | null), options, { envPairs });
}

function describeCommand(options: SpawnOptions, recordsArguments: boolean): string {
  const command = commandOf(options);
  return (recordsArguments || options.file === process.execPath ? maskCommand(command) : outlineCommand(command))
    .join(' ')
    .slice(0, maxCommandLength);
}

function commandOf({ file, args }: SpawnOptions): readonly string[] {
  return Array.isArray(args) && args.length > 0 ? args.map(describeArgument) : [describeArgument(file)];
}

/** Does not convert objects to strings: Node.js does that itself, and `toString` of user code must not run twice. */
function describeArgument(argument: unknown): string {
  return typeof argument === 'string' ? argument : typeof argument === 'number' ? String(argument) : `<${typeof argument}>`;
}

/** Adds the tracer to the environment of a child process. Without `envPairs`, the child inherits the environment of this process. */
function addTracerToPairs(spawned: SpawnOptions, tracer: Tracer): string[] {
  const { contract } = tracer;
  const pairs = spawned.envPairs;
  const command = commandOf(spawned);
  const environment = Array.isArray(pairs) ? pairs.map(String) : Object.keys(process.env).map((name) => `${name}=${process.env[name]}`);
  topicOf('childStarting').publish(environment);
  const prefix = 'NODE_OPTIONS=';
  // On Windows, the case of a name does not matter.
  const isOptions = (pair: string): boolean => (process.platform === 'win32' ? pair.toUpperCase() : pair).startsWith(prefix);
  const ownOptions = environment.find(isOptions)?.slice(prefix.length);
  const options =
    ownOptions ??
    optionsFromEnvFiles(command, (path) => readNodeOptions(resolve(typeof spawned.cwd === 'string' ? spawned.cwd : '', path)));
  if (refusesPreload(command, options) || !isReadable(contract.preload)) return environment;
  // The tracer has removed its own variable, so the program has set this one: it starts a run of its own, as `record` does.
  if (environment.some((pair) => isOfOtherRun(pair, contract))) return environment;
  const others = environment.filter((pair) => !isOptions(pair) && !pair.startsWith(`${launchVariable}=`));
  const externalPipes = externalPipesOfChild(contract.externalPipes ?? [], spawned.stdio);
  const inherited = { ...contract, externalPipes, dataDescriptors: dataPipesOf(tracer).ofChild(spawned.stdio, environment) };
  return others.concat(prefix + withPreload(options, contract.preload), `${launchVariable}=${contractFor(options, inherited)}`);
}

function isOfOtherRun(pair: string, { runId }: LaunchContract): boolean {
  return pair.startsWith(`${launchVariable}=`) && !pair.includes(JSON.stringify(runId));
}

/** Whether Node.js accepts this environment. An invalid one is passed on unchanged, so that the program gets the original error. */
function isValidEnvironment(environment: unknown): environment is NodeJS.ProcessEnv {
  if (typeof environment !== 'object' || environment === null) return false;
  return Object.entries(environment).every((entry) => typeof entry[1] === 'string' && !`${entry[0]}${entry[1]}`.includes('\0'));
}

function addTracerToObject(environment: NodeJS.ProcessEnv, contract: LaunchContract): object {
  if (!isReadable(contract.preload)) return environment;
  const options = environment.NODE_OPTIONS;
  return { ...environment, NODE_OPTIONS: withPreload(options, contract.preload), [launchVariable]: contractFor(options, contract) };
}

function contractFor(options: string | undefined, contract: LaunchContract): string {
  return JSON.stringify({ ...contract, nodeOptions: options ?? null });
}
