// Runs a program with the tracer and writes its trace file.

import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { attempt } from '../../model/attempt.ts';
import { optionsFromEnvFiles } from '../../model/contract/envFiles.ts';
import { defaultLimits, type RunManifest } from '../../model/contract/launch.ts';
import { refusesPreload } from '../../model/contract/permission.ts';
import { describeSystemError, HostError } from '../errors.ts';
import type { SaveListener } from '../flight/flightRecorder.ts';
import { withNodeOnPath } from '../nodes/nodeOnPath.ts';
import { chooseNode } from '../nodes/nodeVersion.ts';
import { makeRunFolder, makeRunFolderIn, type RunPaths, removeRunFolder } from '../runFolder/runFolder.ts';
import { isBatch, startCommand } from '../system/commands.ts';
import { type Ending, recordedEnding } from '../system/endings.ts';
import { readVariable } from '../system/environment.ts';
import { endTree, hasEnded } from '../system/processTree.ts';
import { endRun, type RunProcesses } from '../system/runProcesses.ts';
import { captureOutput, type OutputListener } from './captureOutput.ts';
import type { Lifeline } from './lifeline.ts';
import { prepareRun, programEnvironment, type RecordingOptions } from './prepareRun.ts';
import { programSignals, SignalForwarding } from './signals.ts';
import { type PackedRun, superviseRun } from './superviseRun.ts';

export interface RunRequest extends RecordingOptions {
  /** `program`: a script that Node.js runs. `command`: any command. */
  readonly kind: 'program' | 'command';
  readonly command: readonly [string, ...string[]];
  /** The Node.js to use. For a command, it is put first on the PATH. */
  readonly node?: string | undefined;
  /** The trace file to write. */
  readonly out?: string | undefined;
  /** The folder for the trace, instead of `out`. */
  readonly tracesFolder?: string;
  /** Receives the standard output and error of the program, which then has no input. */
  readonly onOutput?: OutputListener;
  /** All processes of the run are ended when the lifeline closes. Without one, a run may outlive its parent. */
  readonly lifeline?: Lifeline | null;
  /** The program gets a process group of its own and no forwarded signals, because the caller turns signals into the lifeline. */
  readonly isShielded?: boolean;
  readonly saving?: SaveListener;
  /** Called once, when the program has started. */
  readonly onStart?: ((paths: RunPaths) => void) | undefined;
}

export interface RunResult extends PackedRun {
  /** As the system has reported it. */
  readonly ended: Ending;
}

/**
 * Runs a program with the standard streams of this process, forwards signals to it, and writes the trace when it has ended.
 * @throws HostError if the program can't be started. Later errors are reported in the result.
 */
export async function runTraced(request: RunRequest): Promise<RunResult> {
  const line = commandLine(request);
  if (statSync(request.preload, { throwIfNoEntry: false }) === undefined) {
    throw new HostError('TRACER_MISSING', `${request.preload}: expected the tracer, found no file`);
  }
  const paths = makeFolder(request);
  const { manifest, program } = await start(request, paths, line);
  const { finish, noteStop } = superviseRun(paths, manifest, request.limits ?? defaultLimits, program.pid, request.saving);
  try {
    request.onStart?.(paths);
    const processes: RunProcesses = { id: manifest.runId, folder: paths.folder, launcher: process.pid, program: program.pidIfRunning };
    const awaitCleanup = endWithLifeline(request.lifeline ?? null, processes, program.forwarding, noteStop);
    const ended = await program.ended;
    const wasStopped = await awaitCleanup(ended);
    const interruptedAt = program.isBatch || request.onOutput !== undefined ? (program.forwarding?.interruptedAt ?? null) : null;
    const exit = recordedEnding(ended, { wasStopped, wasInterrupted: interruptedAt !== null });
    const interruptedNs = interruptedAt === null ? null : Number(interruptedAt - BigInt(manifest.origin));
    return { ended, ...(await finish({ ...exit, interruptedNs })) };
  } finally {
    // Until here, signals do not end this process, so that the trace is written completely.
    program.forwarding?.stop();
    request.lifeline?.release();
  }
}

function makeFolder({ cwd, out, tracesFolder, command }: RunRequest): RunPaths {
  if (tracesFolder === undefined) return makeRunFolder(cwd, out, command[0], new Date());
  try {
    return makeRunFolderIn(tracesFolder, command[0], new Date());
  } catch (error) {
    throw new HostError('OUTPUT_UNWRITABLE', `${tracesFolder}: cannot be written: ${describeSystemError(error)}`, { cause: error });
  }
}

/** If a signal ended the program, the terminal may be closing too: time to wait for the lifeline to close. */
const signalGraceMs = 250;

/** Ends all processes of the run when the lifeline closes. The returned function waits for that, and says whether it happened. */
function endWithLifeline(
  lifeline: Lifeline | null,
  run: RunProcesses,
  forwarding: SignalForwarding | null,
  onStop: () => void,
): (ended: Ending) => Promise<boolean> {
  const ending = lifeline?.cut.then(() => {
    // The starter may also have sent SIGTERM, which each process now gets from `endRun`.
    forwarding?.mute();
    onStop();
    return endRun(run);
  });
  return async ({ signal }) => {
    const isCut = lifeline !== null && (await lifeline.isCut(signal === null ? 0 : signalGraceMs));
    if (isCut) await ending;
    return isCut;
  };
}

interface RunningProgram {
  readonly pid: number;
  readonly isBatch: boolean;
  pidIfRunning(): number | null;
  readonly ended: Promise<Ending>;
  readonly forwarding: SignalForwarding | null;
}

/** Resolves when the program has started. @throws HostError if it can't be started; the folder of the run is deleted then */
async function start(
  request: RunRequest,
  paths: RunPaths,
  [file, args, environment]: CommandLine,
): Promise<{ manifest: RunManifest; program: RunningProgram }> {
  try {
    const options = { replacesTool: request.kind === 'program', ...request };
    const { manifest, contract } = prepareRun(
      paths.folder,
      options,
      readVariable(request.environment, 'NODE_OPTIONS') ?? findEnvFileOptions(request),
    );
    const env = refusesPreload(request.command, contract.nodeOptions) ? environment : programEnvironment(environment, contract);
    return { manifest, program: await spawnProgram(file, args, request, env) };
  } catch (error) {
    removeRunFolder(paths.folder);
    if (error instanceof HostError) throw error;
    throw new HostError('OUTPUT_UNWRITABLE', `${paths.folder}: cannot be written: ${describeSystemError(error)}`, { cause: error });
  }
}

async function spawnProgram(
  file: string,
  args: readonly string[],
  { cwd, onOutput, isShielded = false }: RunRequest,
  env: NodeJS.ProcessEnv,
): Promise<RunningProgram> {
  const { child, started } = startCommand(file, args, { cwd, env, isCaptured: onOutput !== undefined, hasOwnGroup: isShielded });
  const output = onOutput === undefined ? Promise.resolve() : captureOutput(child, onOutput);
  const forwarding = isShielded
    ? null
    : new SignalForwarding(child, programSignals, onOutput === undefined ? undefined : () => endTree(child, 'SIGTERM'));
  const ended = new Promise<Ending>((done) => {
    child.once('exit', (code, signal) => done(output.then(() => ({ code, signal }))));
  });
  await started.catch((error: unknown) => {
    forwarding?.stop();
    throw error;
  });
  return { pid: child.pid!, pidIfRunning: () => (hasEnded(child) ? null : child.pid!), isBatch: isBatch(child), ended, forwarding };
}

export type CommandLine = readonly [file: string, args: readonly string[], environment: NodeJS.ProcessEnv];

/** @throws HostError NODE_NOT_USABLE */
export function commandLine({
  kind,
  command,
  node,
  environment,
}: Pick<RunRequest, 'kind' | 'command' | 'node' | 'environment'>): CommandLine {
  if (kind === 'program') return [chooseNode(node).path, command, environment];
  const [file, ...args] = command;
  return [file, args, node === undefined ? environment : withNodeOnPath(chooseNode(node).path, environment)];
}

function findEnvFileOptions({ kind, command, cwd }: RunRequest): string | undefined {
  const read = (path: string): string | undefined => attempt(() => parseEnv(readFileSync(resolve(cwd, path), 'utf8')).NODE_OPTIONS);
  return optionsFromEnvFiles(kind === 'program' ? ['node', ...command] : command, read);
}
