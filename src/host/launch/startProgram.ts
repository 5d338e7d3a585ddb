// Starts the program of a run, or the commands of its cluster.

import type { Cluster } from '../../model/contract/cluster.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { refusesPreload } from '../../model/contract/permission.ts';
import { wordsOf } from '../../model/texts/copyNames.ts';
import { ownOutput } from '../cluster/clusterOutput.ts';
import type { RunningCluster } from '../cluster/runCluster.ts';
import { withNodeOnPath } from '../nodes/nodeOnPath.ts';
import { chooseNode } from '../nodes/nodeVersion.ts';
import { isBatch, startCommand } from '../system/commands.ts';
import type { Ending } from '../system/endings.ts';
import { endTree, hasEnded } from '../system/processTree.ts';
import { captureOutput, type OutputListener } from './captureOutput.ts';
import { isFatalFor } from './fatalSignals.ts';
import { programEnvironment, type RecordingOptions } from './prepareRun.ts';
import { SignalForwarding } from './signals.ts';

export interface ProgramRequest extends Pick<RecordingOptions, 'cwd' | 'environment'> {
  /** `program`: a script that Node.js runs. `command`: any command, or that of a {@link Cluster}. */
  readonly kind: 'program' | 'command';
  readonly command: readonly [string, ...string[]];
  /** The Node.js to use. For a command, it is put first on the PATH. */
  readonly node?: string | undefined;
  /** Receives the standard output and error of the program, which then has no input. */
  readonly onOutput?: OutputListener;
  /** The program gets a process group of its own and no forwarded signals, because the caller turns signals into the lifeline. */
  readonly isShielded?: boolean;
}

export interface RunningProgram {
  readonly pid: number;
  readonly isBatch: boolean;
  pidIfRunning(): number | null;
  readonly ended: Promise<Ending>;
  readonly forwarding: SignalForwarding | null;
  readonly cluster?: RunningCluster;
}

export async function spawnProgram(
  file: string,
  args: readonly string[],
  { cwd, onOutput, isShielded = false }: ProgramRequest,
  env: NodeJS.ProcessEnv,
  runFolder: string,
): Promise<RunningProgram & { kill(signal: NodeJS.Signals): void }> {
  const { child, started } = startCommand(file, args, { cwd, env, isCaptured: onOutput !== undefined, hasOwnGroup: isShielded });
  const output = onOutput === undefined ? Promise.resolve() : captureOutput(child, onOutput);
  const forwarding = isShielded
    ? null
    : new SignalForwarding(child, {
        onConsoleSignal: onOutput === undefined ? undefined : () => endTree(child, 'SIGTERM'),
        isUrgent: (signal) => isFatalFor(child.pid!, signal, runFolder),
      });
  const ended = new Promise<Ending>((done) => {
    child.once('exit', (code, signal) => done(output.then(() => ({ code, signal }))));
  });
  await started.catch((error: unknown) => {
    forwarding?.stop();
    throw error;
  });
  return {
    pid: child.pid!,
    pidIfRunning: () => (hasEnded(child) ? null : child.pid!),
    isBatch: isBatch(child),
    ended,
    forwarding,
    kill: (signal) => child.kill(signal),
  };
}

/** Without a client, the command is empty and never runs. */
export function clientOf({ client: [first = '--', ...rest] }: Cluster): Pick<ProgramRequest, 'kind' | 'command'> {
  return first === '--' ? { kind: 'command', command: [rest[0] ?? '', ...rest.slice(1)] } : { kind: 'program', command: [first, ...rest] };
}

export async function startCluster(
  cluster: Cluster,
  request: ProgramRequest,
  contract: LaunchContract,
  [file, args, own]: CommandLine,
): Promise<RunningProgram> {
  const { RunningCluster } = await import('../cluster/runCluster.ts');
  const { recordedNamesOf } = await import('../cluster/nameCommands.ts');
  const names = recordedNamesOf(cluster.starts, request.cwd);
  const [, , environment] = commandLine({ ...request, kind: 'command' });
  const traced = (words: readonly string[], base: NodeJS.ProcessEnv, more: Partial<LaunchContract>): NodeJS.ProcessEnv =>
    refusesPreload(words, contract.nodeOptions) ? base : programEnvironment(base, { ...contract, ...more });
  let client: RunningProgram | undefined;
  const startClient = async (): ReturnType<typeof spawnProgram> => {
    const { kind, command } = clientOf(cluster);
    const started = await spawnProgram(file, args, request, traced(command, own, { replacesTool: kind === 'program' }), contract.folder);
    client = started;
    return started;
  };
  const running = new RunningCluster(cluster, {
    folder: contract.folder,
    cwd: request.cwd,
    environmentOf: (start, restarts) =>
      traced(wordsOf(cluster.starts[start]!), environment, { start, ...names[start], ...(restarts > 0 && { restarts }) }),
    startClient: cluster.client.length === 0 ? null : startClient,
    output: request.onOutput ? { print: request.onOutput, backlog: () => null } : ownOutput(),
  });
  return {
    pid: running.pid ?? process.pid,
    pidIfRunning: () => client?.pidIfRunning() ?? running.pid,
    isBatch: false,
    ended: running.ended,
    get forwarding() {
      return client?.forwarding ?? null;
    },
    cluster: running,
  };
}

export type CommandLine = readonly [file: string, args: readonly string[], environment: NodeJS.ProcessEnv];

/** @throws HostError NODE_NOT_USABLE */
export function commandLine({
  kind,
  command,
  node,
  environment,
}: Pick<ProgramRequest, 'kind' | 'command' | 'node' | 'environment'>): CommandLine {
  if (kind === 'program') return [chooseNode(node).path, command, environment];
  const [file, ...args] = command;
  return [file, args, node === undefined ? environment : withNodeOnPath(chooseNode(node).path, environment)];
}
