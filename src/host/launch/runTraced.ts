// Runs a program with the tracer and writes its trace file.

import { readFileSync, statSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import { attempt } from '../../model/attempt.ts';
import { clusterOf } from '../../model/contract/cluster.ts';
import { optionsFromEnvFiles } from '../../model/contract/envFiles.ts';
import { defaultLimits, type RunManifest } from '../../model/contract/launch.ts';
import { refusesPreload } from '../../model/contract/permission.ts';
import { subjectOf, wordsOf } from '../../model/texts/copyNames.ts';
import { maskText } from '../../model/texts/secrets.ts';
import { describeSystemError, HostError } from '../errors.ts';
import type { SaveListener } from '../flight/flightRecorder.ts';
import { makeRunFolder, makeRunFolderIn, type RunPaths, removeRunFolder } from '../runFolder/runFolder.ts';
import { type Ending, recordedEnding } from '../system/endings.ts';
import { readVariable } from '../system/environment.ts';
import { endRun, type RunProcesses } from '../system/runProcesses.ts';
import type { Lifeline } from './lifeline.ts';
import { prepareRun, programEnvironment, type RecordingOptions } from './prepareRun.ts';
import {
  type CommandLine,
  clientOf,
  commandLine,
  type ProgramRequest,
  type RunningProgram,
  spawnProgram,
  startCluster,
} from './startProgram.ts';
import { type PackedRun, superviseRun } from './superviseRun.ts';

export interface RunRequest extends Omit<RecordingOptions, 'kind' | 'command'>, ProgramRequest {
  /** The trace file to write. */
  readonly out?: string | undefined;
  /** The folder for the trace, instead of `out`. */
  readonly tracesFolder?: string;
  /** All processes of the run are ended when the lifeline closes. Without one, a run may outlive its parent. */
  readonly lifeline?: Lifeline | null;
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
  const cluster = clusterOf(request.command);
  const line = commandLine(cluster === null ? request : { ...request, ...clientOf(cluster) });
  if (statSync(request.preload, { throwIfNoEntry: false }) === undefined) {
    throw new HostError('TRACER_MISSING', `${request.preload}: this file of the tracer is missing; reinstall Trace Concurrency`);
  }
  const paths = makeFolder(request, cluster === null ? request.command[0] : subjectOf(wordsOf(maskText(cluster.starts[0]!))));
  const { manifest, program } = await start(request, paths, line);
  const { finish, noteStop } = superviseRun(paths, manifest, request.limits ?? defaultLimits, program.pid, request.saving);
  if (program.cluster !== undefined) program.cluster.onStop = noteStop;
  try {
    request.onStart?.(paths);
    const processes: RunProcesses = { id: manifest.runId, folder: paths.folder, launcher: process.pid, program: program.pidIfRunning };
    const awaitCleanup = endWithLifeline(request.lifeline ?? null, processes, program, noteStop);
    const ended = await program.ended;
    const wasStopped = await awaitCleanup(ended);
    const interruptedAt = program.isBatch || request.onOutput !== undefined ? (program.forwarding?.interruptedAt ?? null) : null;
    const exit = recordedEnding(ended, { wasStopped, wasInterrupted: interruptedAt !== null });
    const interruptedNs = interruptedAt === null ? null : Number(interruptedAt - BigInt(manifest.origin));
    return { ended, ...(await finish({ ...exit, interruptedNs })) };
  } finally {
    // Until here, signals do not end this process, so that the trace is written completely.
    program.forwarding?.stop();
    program.cluster?.release();
    request.lifeline?.release();
  }
}

function makeFolder({ cwd, out, tracesFolder }: RunRequest, name: string): RunPaths {
  if (tracesFolder === undefined) return makeRunFolder(cwd, out, name, new Date());
  try {
    return makeRunFolderIn(tracesFolder, name, new Date());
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
  program: RunningProgram,
  onStop: () => void,
): (ended: Ending) => Promise<boolean> {
  const ending = lifeline?.cut.then(async () => {
    // The starter may also have sent SIGTERM, which each process now gets from `endRun`.
    program.forwarding?.mute();
    onStop();
    if (program.cluster !== undefined) await program.cluster.stop(lifeline.signal);
    return endRun(run, lifeline.signal);
  });
  return async ({ signal }) => {
    const isCut = lifeline !== null && (await lifeline.isCut(signal === null ? 0 : signalGraceMs));
    if (isCut) await ending;
    return isCut;
  };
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
    const cluster = clusterOf(request.command);
    if (cluster !== null) return { manifest, program: await startCluster(cluster, request, contract, [file, args, environment]) };
    const env = refusesPreload(request.command, contract.nodeOptions) ? environment : programEnvironment(environment, contract);
    return { manifest, program: await spawnProgram(file, args, request, env, paths.folder) };
  } catch (error) {
    removeRunFolder(paths.folder);
    if (error instanceof HostError) throw error;
    throw new HostError('OUTPUT_UNWRITABLE', `${paths.folder}: cannot be written: ${describeSystemError(error)}`, { cause: error });
  }
}

function findEnvFileOptions({ kind, command, cwd }: RunRequest): string | undefined {
  const read = (path: string): string | undefined => attempt(() => parseEnv(readFileSync(resolve(cwd, path), 'utf8')).NODE_OPTIONS);
  return optionsFromEnvFiles(kind === 'program' ? ['node', ...command] : command, read);
}
