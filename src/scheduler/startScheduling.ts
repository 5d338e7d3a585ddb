// Puts the parts of the scheduler together, and takes over the event loop of this thread.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { isMainThread, parentPort } from 'node:worker_threads';
import { contractFileName, endlessFileName, type Plan, replayFileName, type SchedulerContract } from '../model/schedule/contract.ts';
import { createRandom } from '../model/schedule/random.ts';
import type { ThreadSchedule } from '../model/schedule/schedule.ts';
import { Accesses } from './accesses/watchAccesses.ts';
import { logAwaitingLines } from './awaitingLines.ts';
import type { Clocks } from './clocks.ts';
import { DelayPlan } from './delays.ts';
import { FileLookup } from './files/fileLookup.ts';
import type { Internals } from './internals.ts';
import { openLimitLog } from './limitLog.ts';
import { DeadEnds } from './loop/deadEnds.ts';
import type { Decision } from './loop/decision.ts';
import { Replay } from './loop/followSchedule.ts';
import { NativeLoop } from './loop/nativeLoop.ts';
import { type LoopParts, Phases } from './loop/phases.ts';
import { PoolWait } from './loop/poolWait.ts';
import { Timers } from './loop/timers.ts';
import { Operations } from './operations.ts';
import { replaceRequestTimeouts } from './otherClocks/requestTimeouts.ts';
import { replaceSqliteDates } from './otherClocks/sqliteDates.ts';
import { createDateReader, createMonotonicLogger } from './readings.ts';
import { CommandOrder } from './servers/commandOrder.ts';
import { HeldWrites } from './servers/heldWrites.ts';
import { type ConnectionParts, limitWait, scheduleCommands } from './servers/scheduledCommands.ts';
import { Turns } from './servers/turns.ts';
import type { WatchedServers } from './servers/watchServers.ts';
import { Sites } from './sites.ts';
import { Callbacks } from './sources/callbacks.ts';
import { FileTimes } from './sources/fileTimes.ts';
import { watchNativeWork } from './sources/nativeWork.ts';
import { countSynchronousWaits, informChildren, type Parent } from './sources/otherThreads.ts';
import { Ports } from './sources/ports.ts';
import { Resources } from './sources/resources.ts';
import { watchSharedMemory } from './sources/sharedMemory.ts';
import { Sockets, watchSocketUses } from './sources/sockets.ts';
import { ThreadPool } from './sources/threadPool.ts';
import { holdUserBuffers } from './sources/userBuffers.ts';
import { WholeFiles } from './sources/wholeFiles.ts';
import { startChoosing } from './startChoosing.ts';
import { Steps } from './steps.ts';
import type { OwnThreadLog, ThreadLog } from './threadLog.ts';
import { VirtualTime } from './virtualTime.ts';
import { waitForDebugger } from './waitForDebugger.ts';
import { watchWaitingLines } from './waitingLines.ts';
import { WallClock, waitUntilBeforeSecond } from './wallClock.ts';
import { keepLineagesOnFirstPrint, keepWarm } from './warm/keepWarm.ts';
import type { WarmProcess } from './warm/warmProcess.ts';
import { type WatchedThread, watchFilesAndChildren } from './watchProgram.ts';

export interface Thread extends WatchedThread {
  readonly clocks: Clocks;
  readonly parent: Parent | undefined;
  readonly servers: WatchedServers;
}

const ownArrayBuffer = ArrayBuffer;
const kill = process.kill.bind(process);

/** @param isInTool - whether a tool such as a test runner has loaded the user code */
export function startScheduling(thread: Thread, log: OwnThreadLog, isInTool: boolean): void {
  const { contract, internals, clocks, parent } = thread;
  if (contract.debuggedThread === log.name) waitForDebugger();
  const recorded = readRecorded(thread.folder, log.name);
  const loop = new NativeLoop(internals);
  const sites = new Sites(internals, thread.project, log, thread.scripts);
  const parts = createParts(thread, log, sites, recorded, () => loop.notify());
  const { time, wallClock, operations, steps, timers } = parts;
  const logLimit = openLimitLog(internals, thread.folder);
  const startClocks = ({ seed }: Plan): void => {
    log.write(['start', wallClock.epochMs]);
    clocks.start(time, wallClock, createRandom(`${seed} ${log.name}`));
    clocks.readDate = createDateReader({ ...parts, sites, log, logLimit });
    if (recorded === undefined) clocks.onMonotonicReading = createMonotonicLogger(sites);
  };
  startClocks(contract.plan);
  // `node --test` starts each file as a program, with this variable.
  if (isInTool || process.env.NODE_TEST_CONTEXT !== undefined) log.write(['inTool']);
  const isOnlyThread = isMainThread && parent === undefined && !isInTool;
  const onExit = (): void => accesses?.noteExit();
  const warm = isOnlyThread ? keepWarm(thread, { ...parts, log, onExit, restart: () => restart() }) : undefined;
  if (warm === undefined && isOnlyThread) keepLineagesOnFirstPrint(steps);
  if (contract.isPaced || parent !== undefined || !isMainThread || process.channel !== undefined) time.stopSkipping();
  const phases = new Phases(parts);
  const resources = new Resources(parts, sites);
  const deadEnds = recorded && new DeadEnds({ ...parts, internals, resources, folder: thread.folder }, recorded, isInTool);
  const replay = deadEnds && new Replay(parts, recorded, contract.debuggedThread !== null, phases, deadEnds);
  // A test runner ends its processes at a moment that is not scheduled.
  if (replay !== undefined && !isInTool) process.prependListener('exit', () => replay.noteExit());

  const sockets = new Sockets(internals, operations, resources);
  const writes = new HeldWrites(internals);
  const connectionParts = withCommandOrder(thread, { ...parts, sites, log }, replay, recorded);
  if (recorded === undefined || recorded.turns !== undefined) scheduleCommands(writes, resources, connectionParts);
  watchSocketUses(resources, steps, replay !== undefined);
  if (contract.hasRealDates) deadEnds?.expectSends();
  // These lines name the operations of clients for servers, whose order is never chosen.
  const logsAwaitingLines = replay === undefined && contract.usesSourceMaps && contract.plan.choices === undefined;
  const restartAwaitingLines = logsAwaitingLines ? logAwaitingLines(resources, sites, log) : undefined;
  holdUserBuffers(internals, resources, () => {
    // The schedules of earlier versions have no steps for such a socket.
    const mayHold = recorded === undefined || recorded.holdsUserBuffers === true;
    log.write(mayHold ? ['userBuffer'] : ['uncontrolled', 'onread']);
    return mayHold;
  });
  resources.onNativeWork = (name) => {
    log.write(['uncontrolled', name]);
    deadEnds?.noteUnseenWork();
  };
  const ports = new Ports(parts, resources);
  const actsForUser = (): boolean =>
    !sites.isLoadingModule() && ((isMainThread && !isInTool) || sites.hasUserCodeOnStack() || Boolean(steps.running?.site.userCode));
  const choices = isOnlyThread ? contract.plan.choices : undefined;
  const lookup = new FileLookup(internals);
  watchFilesAndChildren(thread, actsForUser, {
    onChange(change) {
      warm?.noteFileChange(change.path);
      accesses?.noteFileChange(change);
    },
    // A package may be a loader, or may keep the program's data. "All" must be true in both cases.
    isOfProgram: () => choices !== undefined || sites.isCalledByUserCode(steps.running?.site),
  });
  watchSharedMemory(resources, sites, logLimit);
  replaceRequestTimeouts(internals, () => time.nowMs);
  const fileTimes = new FileTimes(internals, () => wallClock.now());
  const ownFolders = contract.folders?.own ?? [];
  const accesses = choices && new Accesses(internals, { operations, sites, lookup, root: contract.root, ownFolders, log, logLimit });
  if (accesses !== undefined) fileTimes.onTimes = (timesMs) => accesses.noteFileTimes(timesMs);
  const hasChosenOrder = choices !== undefined || recorded?.sleepsAnyTime === true;
  sites.ordersTestTimers = hasChosenOrder;
  // The steps of a replay may be replayed in turn.
  if (recorded?.sleepsAnyTime) log.write(['choosing']);
  new ThreadPool(internals, parts, resources, hasChosenOrder ? new WholeFiles(operations, recorded) : undefined).install();
  if (hasChosenOrder) replaceSqliteDates(internals, () => clocks.readDate());
  informChildren(internals, resources, (id) => ({ origin: `${log.name} ${id}`, aheadMs: wallClock.share() }));
  countSynchronousWaits(internals, parts, () => replay?.returnMs);
  // The channel of a test runner is not scheduled: what it says varies from run to run.
  if (!isInTool) adoptParent(internals, resources);
  resources.enable();
  const onOtherCallback = (): void => {
    phases.onOtherCallback();
    loop.notify();
  };
  // A schedule without data may come from a release that held none under jsdom.
  const bufferClass = recorded?.steps.every(({ data }) => !data) ? undefined : ownArrayBuffer;
  new Callbacks(internals, { ...parts, resources, sockets, ports, onOtherCallback, bufferClass }).install();
  const checkModules = watchNativeWork(wallClock, hasChosenOrder, deadEnds && (() => deadEnds.noteUnseenWork()));
  const onEndless = (): void => endEndlessRun(thread, warm);
  const chosenOrder =
    accesses &&
    startChoosing({ ...parts, internals, accesses, clocks, sites, resources, log, logLimit, onEndless, afterwards: phases }, choices);
  syncBuiltinESMExports();

  const findLine = accesses && ((): string | undefined => (accesses.hasCodeRun ? accesses.line : undefined));
  const waitingLines = contract.logsWaitingLines ? watchWaitingLines(sites, log, findLine) : undefined;
  // A warm process knows when a run ends, so it logs them only then.
  const logWaitingLines = (): void => (warm?.seesEnd ? undefined : waitingLines?.log());
  const poolWait = new PoolWait(operations);
  const loopbackWait = new PoolWait(operations);
  const decide = (hasWaited: boolean): Decision => {
    checkModules();
    logWaitingLines();
    // Only a skipped wait could overtake loopback. TLS, whose ends of streams are not seen here, always takes real time.
    const wait = time.isSkipping ? loopbackWait.decide(sockets.findAwaited()) : undefined;
    if (wait !== undefined) return wait;
    sockets.findExternal();
    return poolWait.decide() ?? limitWait(writes, (replay ?? chosenOrder ?? phases).decide(hasWaited));
  };
  const restart = (): void => {
    const { plan } = JSON.parse(readFileSync(join(thread.folder, contractFileName), 'utf8')) as SchedulerContract;
    for (const part of [time, sites, steps, phases, fileTimes, waitingLines]) part?.restart();
    restartAwaitingLines?.();
    wallClock.restart(waitForStart(plan, log));
    parts.delays.restart(plan);
    startClocks(plan);
    chosenOrder?.restart(plan.choices!);
    loop.notify();
  };
  if (warm !== undefined) {
    resources.admits = (type) => warm.noteResource(type);
    warm.onEnd = () => waitingLines?.log();
    // The exit unwinds like an error, which rejects whatever has waited for its caller.
    warm.waitsOnlyForExit = () => accesses?.hasStoppedAtExit === true && waitingLines?.isEmpty() === true;
    warm.watch();
    if (accesses === undefined) warm.remember();
    // The tracer has some patches to make when the first file is loaded.
    else accesses.onFirstCode.push(() => warm.remember());
  }
  loop.start({
    decide: warm === undefined ? decide : (hasWaited) => warm.decide(() => decide(hasWaited)),
    resumeImmediates: timers.runImmediates,
    afterStep() {
      steps.running = undefined;
      // A quick test runner kills the process before the next decision.
      logWaitingLines();
    },
  });
}

function withCommandOrder(
  { internals, folder, contract }: Thread,
  parts: LoopParts & { readonly sites: Sites; readonly log: ThreadLog },
  replay: Replay | undefined,
  recorded: ThreadSchedule | undefined,
): ConnectionParts {
  const turns = new Turns(internals, folder);
  const order = new CommandOrder({ turns, plan: contract.plan, log: parts.log, replay, recorded: recorded?.turns });
  return { ...parts, turns, order };
}

function createParts(
  { folder, contract, internals, parent, servers }: Thread,
  log: ThreadLog,
  sites: Sites,
  recorded: ThreadSchedule | undefined,
  notify: () => void,
): LoopParts & { readonly delays: DelayPlan } {
  const time = new VirtualTime();
  // A parent would notice the wait.
  const startMs = parent === undefined ? waitForStart(contract.plan, log) : undefined;
  const wallClock = new WallClock(time, parent?.aheadMs, contract.hasRealDates ? undefined : recorded, startMs);
  wallClock.usesRealServer = servers.hasOutsideServer;
  servers.onContact = () => wallClock.waitForRealServer();
  const delays = new DelayPlan(contract.plan, log);
  const operations = new Operations(time, wallClock, delays, notify);
  const marks = new Map(contract.marks.filter(({ thread }) => thread === log.name).map(({ lineage, text }) => [lineage, text]));
  const onEndless = (): void => endEndlessRun({ folder, contract });
  const steps = new Steps({ time, wallClock, log, sites, operations, marks, onEndless });
  return { time, wallClock, delays, operations, steps, timers: new Timers(internals, time, delays, steps, notify) };
}

/** Returns the date at which the run starts, if its plan needs a certain one. */
function waitForStart({ newSecond }: Plan, log: ThreadLog): number | undefined {
  return newSecond?.thread === log.name ? waitUntilBeforeSecond(newSecond.atMs) : undefined;
}

function endEndlessRun({ folder, contract }: Pick<Thread, 'folder' | 'contract'>, warm?: WarmProcess): void {
  if (contract.debuggedThread !== null) return;
  writeFileSync(join(folder, endlessFileName), '');
  if (!warm?.abandon()) kill(process.pid, 'SIGKILL');
}

function readRecorded(folder: string, thread: string): ThreadSchedule | undefined {
  const file = join(folder, replayFileName(thread));
  return existsSync(file) ? (JSON.parse(readFileSync(file, 'utf8')) as ThreadSchedule) : undefined;
}

/** Returns the handle of the IPC channel, if the process has one. */
export function adoptParent({ module }: Internals, resources: Resources): object | undefined {
  if (parentPort !== null) resources.adopt(parentPort, 'MESSAGEPORT');
  if (parentPort !== null || process.channel === undefined) return undefined;
  const channel = Reflect.get(process, module('internal/child_process').kChannelHandle as symbol) as object;
  resources.adopt(channel, 'PIPEWRAP');
  return channel;
}
