// Runs one command under the scheduler as often as needed, each time in a copy of its folder. Long because each kind of run needs the same slots, logs and consent.

import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { withPreload } from '../../model/contract/nodeOptions.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { ChoicePlan } from '../../model/schedule/choices.ts';
import type { Refusal } from '../../model/schedule/consent.ts';
import { type Plan, type SchedulerContract, schedulerVariable } from '../../model/schedule/contract.ts';
import type { Obstacle } from '../../model/schedule/keptRunner.ts';
import type { RetryPlan } from '../../model/schedule/retries.ts';
import type { Schedule, ScheduledRun } from '../../model/schedule/schedule.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { reportAsUnwritable } from '../errors.ts';
import { openCacheFolder } from '../files/cacheFolder.ts';
import { createFolders } from '../files/createFolders.ts';
import type { OutputListener } from '../launch/captureOutput.ts';
import { lifelineOf, withTimeLimit } from '../launch/lifeline.ts';
import { prepareRun, programEnvironment } from '../launch/prepareRun.ts';
import { type RunRequest, runTraced } from '../launch/runTraced.ts';
import { type CommandLine, commandLine } from '../launch/startProgram.ts';
import { readVariable, withVariables } from '../system/environment.ts';
import { learnSecretsOfOutput } from '../traces/programSecrets.ts';
import { runFolderOf } from '../traces/traceOnDisk.ts';
import { isBelow } from './allowList.ts';
import type { Attempt } from './consent.ts';
import { unseenProgramsIn } from './findProgram.ts';
import { findKeptKind, KeptRunner } from './keptRunner.ts';
import { killLeftovers } from './leftovers.ts';
import { readRefusals } from './realActions.ts';
import { followSecrets } from './reportedSecrets.ts';
import { runLimited } from './runLimited.ts';
import { prepareLogs, readLogs } from './runLogs.ts';
import { runReset } from './runReset.ts';
import { readLimits, SeenLimits } from './seenLimits.ts';
import { readOutsideServers, SeenServers } from './seenServers.ts';
import { type CommandRequest, type Slot, Slots } from './slots.ts';

interface RunOptions
  extends Partial<
    Pick<SchedulerContract, 'debuggedThread' | 'marks' | 'usesSourceMaps' | 'isPaced' | 'hasRealDates' | 'mode' | 'retries' | 'keepsRunner'>
  > {
  readonly variablesIn?: readonly string[];
  readonly onOutput?: ((text: string) => void) | undefined;
  /** Records the run in this trace file. */
  readonly trace?: string | undefined;
  /** Changes how it is recorded. It is called for each try. */
  readonly recording?: () => Partial<RunRequest>;
}

export interface CommandRun extends ScheduledRun {
  /** Whether the main process of its test runner has served an earlier run. */
  readonly hasKeptRunner?: true;
  /** Whether that may have changed how the run was set up, so that its result means nothing. */
  readonly isUnlikeFresh?: true;
  /** Whether the program's process may differ from a new one, because it has served an earlier run or was prepared for further ones. */
  readonly isWarm?: true;
  /** Whether all calls at its waiting lines were waiting for the code that has called `process.exit`. */
  readonly waitsOnlyForExit?: true;
  /** Set if the program's process could not serve another run. */
  readonly obstacle?: Obstacle;
}

/** A traced run is slower, and takes real time for its timers. */
const tracingMs = 30_000;
/** It lets an ordinary run end, also on a busy machine. */
export const overtimeMs = 10_000;
const maxTimerMs = 2 ** 31 - 1;
const keptCharacters = 1 << 20;
const trackingAccesses = { tracksAccesses: true, isDeep: true } as const;

export class ScheduledCommand {
  /** For each run; null for no limit. */
  limitMs: number | null = null;
  /** When the time of the search ends, as by `performance.now`. A run may go on for {@link overtimeMs}, and is then stopped. */
  searchEndMs: number = Number.POSITIVE_INFINITY;
  /** Of all runs that have ended. */
  readonly limits: SeenLimits;
  readonly servers: SeenServers;
  /** What the guard of {@link duplicate} and {@link retry} has refused. Each thread lists its own. */
  readonly refused: Refusal[] = [];
  readonly #request: CommandRequest;
  readonly #slots: Slots;
  /** The real paths of the folders to which the tracer writes. */
  readonly #tracerFolders = new Set<string>();
  /** By the folder of their logs. */
  readonly #keptSlots = new Map<string, Slot>();
  /** By a kept slot. */
  readonly #runners = new Map<Slot, KeptRunner>();
  #hasRun = false;
  #traceCount = 0;

  /** @throws HostError */
  constructor(request: CommandRequest) {
    this.#request = request;
    this.limits = new SeenLimits();
    this.servers = new SeenServers(request.recordsNames);
    learnSecretsOfOutput(request);
    this.#slots = new Slots(request);
  }

  /** All methods that run it throw a HostError if the command can't be run, a ConsentError if it may not be, and the reason of the signal if it is aborted. */
  run(plan: Plan, usesSourceMaps: boolean): Promise<ScheduledRun> {
    return this.#start(plan, [], { usesSourceMaps, isPaced: this.#hasUsedServer });
  }

  /** As {@link run}, but the process of Vitest or of the program stays for the next such call, where that is safe. */
  runKeepingRunner(plan: Plan, usesSourceMaps: boolean): Promise<CommandRun> {
    return this.#start(plan, [], { usesSourceMaps, isPaced: this.#hasUsedServer, keepsRunner: true });
  }

  /** Runs in a chosen order, and records that in the file `trace`. The values of the tracer tell what each step has used. */
  choose(seed: number, choices: ChoicePlan, trace: string): Promise<ScheduledRun> {
    return this.#start({ seed, delays: {}, choices }, [], {
      trace,
      variablesIn: [],
      isPaced: false,
      recording: () => trackingAccesses,
    });
  }

  /** As {@link choose}, in a process that stays for the next such call, where that is safe. It has waiting lines instead of a trace. */
  chooseKeepingProcess(seed: number, choices: ChoicePlan): Promise<CommandRun> {
    return this.#start({ seed, delays: {}, choices }, [], { keepsRunner: true });
  }

  get keptKind(): ReturnType<typeof findKeptKind> {
    return findKeptKind(this.#request);
  }

  /** A skipped wait would put `Date` ahead of that server's clock. */
  get #hasUsedServer(): boolean {
    return this.servers.all.length > 0;
  }

  replay({ seed, threads, usesRealServer }: Schedule, options: RunOptions = {}): Promise<CommandRun> {
    const delays = Object.fromEntries(threads.map(({ name, delays: own }) => [name, own]));
    return this.#start({ seed, delays }, threads, usesRealServer ? { ...options, isPaced: true, hasRealDates: true } : options);
  }

  /** Returns the path of a trace with the values of a replay. It is deleted with the copies. Null if the user rules values out. */
  async recordVariables(schedule: Schedule, marks: SchedulerContract['marks']): Promise<string | null> {
    if (this.#request.recordsOutput === false || this.#request.recordsNames === false) return null;
    const trace = this.newTracePath();
    const { variablesIn = [] } = this.#request;
    const { ended } = await this.replay(schedule, { trace, marks, variablesIn, isPaced: false, usesSourceMaps: false });
    if (typeof ended !== 'number') this.limits.add([['cutVariables', ended === 'timeLimit' ? '--timeout' : ended]]);
    return trace;
  }

  /** Returns the path of a trace of a replay. It is deleted with the copies. */
  async recordCommands(schedule: Schedule, marks: SchedulerContract['marks']): Promise<string> {
    const trace = this.newTracePath();
    await this.replay(schedule, { trace, marks, isPaced: false, usesSourceMaps: false });
    return trace;
  }

  /** Records one run in the file `trace`, in which servers get copies of their requests. That file is also written if the signal aborts. */
  duplicate(trace: string, onOutput: (text: string) => void): Promise<ScheduledRun> {
    return this.#start({ seed: 0, delays: {} }, [], { mode: 'duplicate', trace, onOutput });
  }

  /** Records one run in the file `trace`, in which jobs are disturbed as the plan says. */
  retry(retries: RetryPlan, trace: string): Promise<ScheduledRun> {
    return this.#start({ seed: 0, delays: {} }, [], { mode: 'retry', retries, trace, recording: () => ({ hasInjector: true }) });
  }

  /** A path for a trace that is deleted with the copies. */
  newTracePath(): string {
    return join(this.#slots.folder, `${++this.#traceCount}.ctrace`);
  }

  runUnscheduled(options: Pick<RunOptions, 'trace' | 'recording'> = {}): Promise<ScheduledRun> {
    return this.#start({ seed: 0, delays: {} }, [], { ...options, mode: 'watch' });
  }

  /** Deletes the copies when all runs have ended. */
  dispose(): Promise<void> {
    return this.#slots.dispose(() => Promise.all([...this.#runners.values()].map((runner) => runner.end())));
  }

  async #start(plan: Plan, recorded: Schedule['threads'], options: RunOptions): Promise<CommandRun> {
    const { reset, signal, consent } = this.#request;
    const keepsRunner =
      options.keepsRunner === true && this.keptKind !== undefined && (this.keptKind === 'vitest' || recorded.length === 0);
    const runIn = async (slot: Slot, attempt: Attempt): Promise<CommandRun> => {
      signal.throwIfAborted();
      // "All" is true only if no run can see an earlier one.
      if (plan.choices !== undefined) slot.copy?.removeCaches();
      this.#checkPrograms(this.#slots.requestIn(slot), attempt);
      if (reset !== undefined) await runReset(reset, this.#slots.requestIn(slot));
      return this.#runInSlot(keepsRunner ? this.#keptSlotIn(slot, options) : slot, plan, recorded, { ...options, keepsRunner }, attempt);
    };
    const run = await consent.run((attempt) => this.#slots.use((slot) => runIn(slot, attempt)), signal);
    this.#hasRun = true;
    return run;
  }

  #checkPrograms(request: CommandRequest, attempt: Attempt): void {
    if (request.kind !== 'command') return;
    const names = unseenProgramsIn(commandLine(request), request.cwd);
    attempt.requirePrograms(names);
    this.limits.add(names.map((name) => ['unseenProgram', name]));
  }

  async #runInSlot(slot: Slot, plan: Plan, recorded: Schedule['threads'], options: RunOptions, attempt: Attempt): Promise<CommandRun> {
    const {
      mode = 'schedule',
      marks = [],
      debuggedThread = null,
      usesSourceMaps = true,
      trace,
      variablesIn = this.#request.variablesIn,
    } = options;
    const root = slot.copy?.root ?? this.#slots.cwd;
    // With --in-place, the user has asked for writes to the project.
    const scratch = slot.copy ? [this.#slots.folder] : [this.#slots.folder, root];
    // A traced run after another run only repeats one that was watched.
    const isChosen = plan.choices !== undefined;
    const keepsProgram = options.keepsRunner === true && this.keptKind === 'program';
    const tracerFolder = trace === undefined ? `${slot.logs}-tracer` : runFolderOf(trace);
    const own = [slot.logs, tracerFolder];
    const watched = (trace === undefined || !this.#hasRun || isChosen) && { folders: { scratch, own } };
    let hasFailedEarly = false;
    const debuggedRoot = debuggedThread === null ? undefined : this.#slots.cwd;
    // The tracer has a cache of its own.
    const sharesCode = trace === undefined && debuggedThread === null;
    const compileCache = sharesCode ? join(this.#slots.folder, 'compiled') : undefined;
    const isResumed = this.#runners.get(slot)?.isPaused;
    const hasKeptRunner = isResumed && !keepsProgram;
    const withOwnPaths = (text: string): string => (slot.copy ? text.replaceAll(slot.copy.target, slot.copy.source) : text);
    let output = '';
    const streams = { stdout: '', stderr: '' };
    const onOutput: OutputListener = (text, stream) => {
      output = (output + text).slice(-keptCharacters);
      streams[stream] = (streams[stream] + text).slice(-keptCharacters);
      options.onOutput?.(withOwnPaths(text));
    };
    const endSecrets = followSecrets(slot.logs);
    try {
      prepareLogs(
        slot.logs,
        {
          root,
          scheduler: this.#request.scheduler,
          compileCache,
          keepsRunner: options.keepsRunner === true && !keepsProgram,
          keepsProgram,
          plan,
          usesSourceMaps,
          isPaced: options.isPaced ?? trace !== undefined,
          hasRealDates: options.hasRealDates === true,
          logsWaitingLines: trace === undefined,
          debuggedThread,
          debuggedRoot,
          marks,
          mode,
          retries: options.retries,
          guard: attempt.guard,
          ...watched,
        },
        recorded,
      );
      const request = { ...this.#requestIn(slot, compileCache), onOutput, variablesIn };
      const runner = options.keepsRunner ? this.#runnerIn(slot) : { run: runLimited };
      const startsTracer = isChosen && trace === undefined && !isResumed;
      const line = startsTracer ? this.#tracedLine(request, tracerFolder) : commandLine(request);
      const { limitMs, isOfSearch } = this.#nextLimit(isChosen || trace !== undefined);
      const ended = await (trace === undefined
        ? runner.run({ ...request, line, limitMs })
        : this.#record(request, trace, limitMs, options.recording?.()));
      const { isWarm, waitsOnlyForExit, obstacle, hasLeftSchedule, ...logged } = readLogs(slot.logs, this.#request.recordsNames);
      const { threads, touches, uncontrolled, waitingLines, choices, notUnderstood, isEndless, isInTool, livelockAt, codePath } = logged;
      const usesRealServer = readOutsideServers(slot.logs).length > 0;
      hasFailedEarly = mode === 'schedule' && ended !== 0 && threads.length === 0;
      if (ended !== 0 && !this.#hasRun && mode !== 'duplicate') this.#slots.checkCopy(slot, output);
      return {
        ended: isEndless ? 'timeLimit' : ended,
        output: withOwnPaths(output),
        streams: { stdout: withOwnPaths(streams.stdout), stderr: withOwnPaths(streams.stderr) },
        ...(isChosen && { choices, notUnderstoodAt: notUnderstood[0], livelockAt, codePath }),
        ...(ended === 'timeLimit' && isOfSearch && !isEndless && { isStopped: true }),
        ...(isInTool && { isInTool }),
        ...(isWarm && { isWarm }),
        ...(waitsOnlyForExit && { waitsOnlyForExit }),
        ...(obstacle && { obstacle }),
        ...(hasKeptRunner && { hasKeptRunner }),
        ...(hasKeptRunner && this.#runners.get(slot)!.isUnlikeFirstRun && { isUnlikeFresh: true }),
        ...(hasLeftSchedule && { hasLeftSchedule }),
        schedule: { seed: plan.seed, threads, ...(usesRealServer && { usesRealServer }) },
        touches,
        uncontrolled: [...uncontrolled],
        waitingLines: [...waitingLines.values()].flat(),
      };
    } finally {
      endSecrets();
      // A debugger has helper processes among them.
      if (debuggedThread === null && !this.#runners.get(slot)?.isPaused) killLeftovers(slot.logs);
      await this.#review(slot.logs, mode, attempt, hasFailedEarly);
    }
  }

  /** `isOfSearch`: whether the end of the search comes before the run's own limit. */
  #nextLimit(isTraced: boolean): { readonly limitMs: number | null; readonly isOfSearch: boolean } {
    const ownMs = this.limitMs && this.limitMs + (isTraced ? tracingMs : 0);
    const leftMs = Math.max(0, this.searchEndMs - performance.now()) + overtimeMs;
    const isOfSearch = leftMs < (ownMs ?? maxTimerMs);
    return { limitMs: isOfSearch ? leftMs : ownMs, isOfSearch };
  }

  async #review(logs: string, mode: SchedulerContract['mode'], attempt: Attempt, hasFailedEarly: boolean): Promise<void> {
    const limits = readLimits(logs).filter(([, name]) => ![...this.#tracerFolders].some((own) => isBelow(name, own)));
    this.limits.add(limits);
    this.servers.addRun(logs);
    // The user has agreed to these repetitions beforehand, and their reports list what was refused.
    if (mode === 'duplicate' || mode === 'retry') this.refused.push(...readRefusals(logs));
    else await attempt.review({ logs, limits, hasFailedEarly });
  }

  /** The same copy with other logs, so that a paused runner is no leftover of the fresh runs in that copy. */
  #keptSlotIn(slot: Slot, { usesSourceMaps = true }: RunOptions): Slot {
    // A process reads source maps from its start, or never.
    const logs = `${slot.logs}-${usesSourceMaps && this.keptKind === 'program' ? 'mapped' : 'kept'}`;
    return entryOf(this.#keptSlots, logs, () => ({ ...slot, logs }));
  }

  #runnerIn(slot: Slot): KeptRunner {
    if (!this.#runners.get(slot)?.isPaused) this.#runners.set(slot, new KeptRunner(slot.logs));
    return this.#runners.get(slot)!;
  }

  #requestIn(slot: Slot, compileCache: string | undefined): CommandRequest {
    const request = this.#slots.requestIn(slot);
    const { environment, scheduler } = request;
    const variables = { NODE_OPTIONS: withPreload(readVariable(environment, 'NODE_OPTIONS'), scheduler), [schedulerVariable]: slot.logs };
    return { ...request, environment: withVariables(environment, { ...variables, ...cacheFromStart(request, compileCache) }) };
  }

  /** Starts the tracer only for its probes, so its records are never read. */
  #tracedLine(request: CommandRequest, folder: string): CommandLine {
    const [file, args, environment] = commandLine(request);
    const { command, cwd } = this.#request;
    const options = {
      ...request,
      ...trackingAccesses,
      level: 'full',
      variablesIn: [],
      startPaused: true,
      original: { command, cwd },
    } as const;
    const { contract } = reportAsUnwritable(folder, () => {
      removeOwn(folder);
      createFolders(folder);
      return prepareRun(folder, options, readVariable(environment, 'NODE_OPTIONS'));
    });
    this.#tracerFolders.add(folder).add(realpathSync(contract.cache));
    return [file, args, programEnvironment(environment, contract)];
  }

  async #record(
    request: CommandRequest & Pick<RunRequest, 'onOutput'>,
    out: string,
    limitMs: number | null,
    changes: Partial<RunRequest> = {},
  ): Promise<ScheduledRun['ended']> {
    const { signal, command, cwd } = this.#request;
    const lifeline = withTimeLimit(lifelineOf(signal), limitMs ?? maxTimerMs);
    // The schedule is that of a run in which Node.js alone has loaded the files.
    const recording = { level: 'full', replacesTool: false, original: { command, cwd } } as const;
    const onStart: RunRequest['onStart'] = (paths) => {
      this.#tracerFolders.add(realpathSync(paths.folder)).add(realpathSync(openCacheFolder(request.environment) ?? paths.folder));
      changes.onStart?.(paths);
    };
    const { ended } = await runTraced({ ...request, ...recording, lifeline, ...changes, onStart, out, isShielded: true });
    signal.throwIfAborted();
    return lifeline.isTimedOut() ? 'timeLimit' : (ended.code ?? ended.signal!);
  }
}

/**
 * With this variable, the scheduler's own code comes from the cache too. The scheduler removes it before the program runs, so it is only
 * for a command that starts with Node.js.
 */
function cacheFromStart({ kind, environment }: CommandRequest, folder: string | undefined): NodeJS.ProcessEnv {
  const choices = ['NODE_COMPILE_CACHE', 'NODE_DISABLE_COMPILE_CACHE', 'NODE_V8_COVERAGE'];
  const hasUserChosen = choices.some((name) => readVariable(environment, name) !== undefined);
  return kind === 'program' && folder !== undefined && !hasUserChosen ? { NODE_COMPILE_CACHE: folder } : {};
}
