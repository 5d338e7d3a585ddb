// Provides the machines on which a cluster is simulated, several at once, each with a copy of the project's folder.

import { networkInterfaces } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import type { ChosenFields } from '../../model/contract/chosenFields.ts';
import { clusterOf } from '../../model/contract/cluster.ts';
import type { LaunchContract } from '../../model/contract/launch.ts';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { type Launch, type Life, type Machine, NotSimulatedError } from '../../model/schedule/machine.ts';
import { subjectOf } from '../../model/texts/copyNames.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { nameCommands } from '../cluster/nameCommands.ts';
import { createFolders } from '../files/createFolders.ts';
import { programEnvironment } from '../launch/prepareRun.ts';
import { type CommandLine, clientOf, commandLine } from '../launch/startProgram.ts';
import { hasProcessGroups } from '../system/processes.ts';
import { learnSecretsOfOutput } from '../traces/programSecrets.ts';
import { isBelow } from './allowList.ts';
import type { Attempt } from './consent.ts';
import { killLeftovers } from './leftovers.ts';
import { RealMachine } from './realMachine.ts';
import { followSecrets } from './reportedSecrets.ts';
import { rejectSchedulerFailure } from './runLogs.ts';
import { readLimits, SeenLimits } from './seenLimits.ts';
import { SimulatedDisk } from './simulatedDisk.ts';
import { type SimulatedEnd, SimulatedTrace } from './simulatedTrace.ts';
import { type CommandRequest, type Slot, Slots } from './slots.ts';

export interface ClusterRequest extends CommandRequest {
  /** With `stateFields` or `instances`, every run needs the tracer. */
  readonly fields: ChosenFields;
  /** The paths of `--include`, from `cwd`. */
  readonly included?: readonly string[] | undefined;
  /** In real time, for each start and each turn; null for none. */
  readonly limitMs: number | null;
}

export interface MachineOptions {
  /** Records the run in this file. */
  readonly trace?: string | undefined;
  /** Whether messages and states get their lines. */
  readonly isExplained?: boolean;
  /** The id of the node that waits for a debugger. What it prints meanwhile goes to `onOutput`. */
  readonly debugged?: { readonly node: string; readonly onOutput: (text: string) => void } | undefined;
}

const debugPollMs = 100;

export class SimulatedCluster {
  /** Of all runs that have ended. */
  readonly limits: SeenLimits;
  readonly #request: ClusterRequest;
  readonly #slots: Slots;
  readonly #addresses = findAddresses();
  /** For the traces that only `--node-state` and `--instances` need. One is enough, because the history of runs gets an entry for each. */
  #scratch: SimulatedTrace | undefined;
  #firstSlot: Slot | undefined;
  #runs = 0;

  /** @throws HostError, NotSimulatedError */
  constructor(request: ClusterRequest) {
    if (!hasProcessGroups) throw new NotSimulatedError('a cluster cannot be simulated on Windows. Run the command in WSL');
    this.#request = request;
    this.limits = new SeenLimits();
    learnSecretsOfOutput(request);
    this.#slots = new Slots(request);
  }

  /** `simulate` must have killed the processes when it settles, or they are killed without a record. */
  run<Result extends SimulatedEnd>(options: MachineOptions, simulate: (machine: Machine) => Promise<Result>): Promise<Result> {
    const { consent, signal } = this.#request;
    return consent.run((attempt) => this.#runInSlot(options, simulate, attempt), signal);
  }

  /** For the output of the first run, if it has failed. @throws HostError if only the copy has caused that */
  checkCopy(output: string): void {
    if (this.#firstSlot !== undefined) this.#slots.checkCopy(this.#firstSlot, output);
  }

  #runInSlot<Result extends SimulatedEnd>(
    options: MachineOptions,
    simulate: (machine: Machine) => Promise<Result>,
    attempt: Attempt,
  ): Promise<Result> {
    return this.#slots.use(async (slot) => {
      this.#firstSlot ??= slot;
      const { scheduler, limitMs, signal, fields } = this.#request;
      const { trace: file, debugged, isExplained = false } = options;
      const request = this.#slots.requestIn(slot);
      const [folder, scratchFolder] = [slot.logs, join(slot.logs, 'trace')];
      removeOwn(folder);
      createFolders(scratchFolder);
      const trace = file === undefined ? undefined : this.#prepareTrace(file, request);
      const contract = trace?.contract ?? ((fields.stateFields ?? fields.instances) && this.#scratchContract(scratchFolder, request));
      const disk = new SimulatedDisk(slot.copy ? [slot.copy.root, slot.copy.temporary] : []);
      const machine = new RealMachine({
        disk,
        folder,
        scheduler,
        signal,
        limitMs,
        names: namesOf(request),
        addresses: this.#addresses,
        bootsEarly: trace === undefined,
        notePresent: (traceMs) => trace?.notePresent(traceMs),
        membership: {
          root: request.cwd,
          debuggedRoot: debugged && this.#slots.cwd,
          folders: {
            scratch: slot.copy ? [this.#slots.folder] : [],
            own: [folder, dirname(scheduler), ...(contract ? [contract.folder, contract.cache] : [])],
          },
          guard: attempt.guard,
          isExplained,
        },
        commandLineOf: (launch, life) => commandLineOf(request, slot, contract, launch, life),
        admitPrograms: (names) => {
          attempt.requirePrograms(names);
          this.limits.add(names.map((name) => ['unseenProgram', name]));
        },
        debugged: debugged?.node ?? null,
        checksProcesses: this.#runs++ === 0 && debugged === undefined,
      });
      const poll = debugged && setInterval(() => debugged.onOutput(machine.readConsole()), debugPollMs);
      const endSecrets = followSecrets(folder);
      try {
        const result = await simulate(machine).finally(async () => {
          clearInterval(poll);
          await machine.dispose();
          rejectSchedulerFailure(folder);
        });
        trace?.pack(result, machine.endsMs);
        return result;
      } finally {
        endSecrets();
        if (debugged === undefined) killLeftovers(folder);
        disk.dispose();
        const limits = [...readLimits(folder), ...disk.limits];
        this.limits.add(limits);
        trace?.remove();
        // With --in-place, the user has asked for writes to the project.
        const writable = slot.copy ? [] : [this.#slots.cwd, this.#slots.folder];
        const outside = limits.filter(([kind, path]) => kind !== 'realFile' || !writable.some((each) => isBelow(path, each)));
        await attempt.review({ logs: folder, limits: outside, hasFailedEarly: false });
      }
    });
  }

  /** Deletes the copies when all runs have ended. */
  dispose(): Promise<void> {
    return this.#slots.dispose();
  }

  #prepareTrace(file: string, inCopy: CommandRequest): SimulatedTrace {
    const { command, cwd, fields, scheduler } = this.#request;
    const options = { ...inCopy, ...fields, ...this.#includedIn(inCopy), original: { command, cwd } };
    return new SimulatedTrace(file, options, scheduler, withPreload(inCopy.environment.NODE_OPTIONS, scheduler));
  }

  /** A package is either copied with the project, or linked. */
  #includedIn(inCopy: CommandRequest): Pick<LaunchContract, 'includedPaths'> {
    const { included, cwd } = this.#request;
    const paths = included?.flatMap((path) => [resolve(cwd, path), resolve(inCopy.cwd, path)]) ?? [];
    const includedPaths = [...new Set([...paths, ...(inCopy.includedPaths ?? [])])];
    return includedPaths.length === 0 ? {} : { includedPaths };
  }

  #scratchContract(folder: string, inCopy: CommandRequest): LaunchContract {
    this.#scratch ??= this.#prepareTrace(join(this.#slots.folder, 'scratch.ctrace'), { ...inCopy, variablesIn: undefined });
    const { contract } = this.#scratch;
    return {
      ...contract,
      ...this.#includedIn(inCopy),
      folder,
      recordsOutput: false,
      copy: { folder: inCopy.cwd, original: this.#request.cwd },
    };
  }
}

function namesOf({ command, cwd }: CommandRequest): Machine['names'] {
  const cluster = clusterOf(command);
  const words = cluster?.client.filter((word) => word !== '--') ?? command;
  if (cluster === null) return { starts: [], main: subjectOf(words) };
  return { starts: nameCommands(cluster.starts, cwd), main: words.length === 0 ? null : subjectOf(words).replace(/\.[cm]?[jt]sx?$/, '') };
}

function commandLineOf(
  request: CommandRequest,
  { logs }: Slot,
  contract: LaunchContract | undefined,
  launch: Launch,
  { restarts }: Life,
): CommandLine {
  const cluster = clusterOf(request.command);
  const start = launch.kind === 'start' ? launch.position : undefined;
  const own =
    start !== undefined
      ? ({ kind: 'command', command: ['/bin/sh', '-c', cluster!.starts[start]!] } as const)
      : cluster && clientOf(cluster);
  const [file, args, given] = commandLine({ ...request, ...own });
  // Most of the time of a run goes into its starts.
  const environment = { NODE_COMPILE_CACHE: join(dirname(logs), 'compiled'), ...given };
  const position = { ...(start !== undefined && { start }), ...(restarts > 0 && { restarts }) };
  return [file, args, contract === undefined ? environment : programEnvironment(environment, { ...contract, ...position })];
}

function findAddresses(): Machine['addresses'] {
  const all = Object.values(networkInterfaces()).flatMap((each) => each?.filter(({ internal }) => !internal) ?? []);
  const broadcastOf = (address: string, netmask: string): string =>
    address
      .split('.')
      .map((part, at) => Number(part) | (255 ^ Number(netmask.split('.')[at])))
      .join('.');
  const broadcast = all.flatMap(({ family, address, netmask }) => (family === 'IPv4' ? broadcastOf(address, netmask) : []));
  const own = all.map(({ address }) => address);
  return { own, broadcast: broadcast.filter((address) => !own.includes(address)) };
}
