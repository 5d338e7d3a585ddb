// Takes over the event loop of a thread in a simulated cluster. It uses the scheduler's parts, with a clock that the coordinator owns.

import { syncBuiltinESMExports } from 'node:module';
import { dirname } from 'node:path';
import { isMainThread, threadId } from 'node:worker_threads';
import { epochMs, type Hello, membershipVariable, type Start, type TracerLink } from '../../model/schedule/lockstep.ts';
import { createRandom } from '../../model/schedule/random.ts';
import type { FileLookup } from '../files/fileLookup.ts';
import { openLimitLog } from '../limitLog.ts';
import { NativeLoop } from '../loop/nativeLoop.ts';
import { type LoopParts, Phases } from '../loop/phases.ts';
import { PoolWait } from '../loop/poolWait.ts';
import { Timers } from '../loop/timers.ts';
import { Operations } from '../operations.ts';
import { watchRealClocks } from '../otherClocks/realClocks.ts';
import { replaceRequestTimeouts } from '../otherClocks/requestTimeouts.ts';
import { replaceSqliteDates } from '../otherClocks/sqliteDates.ts';
import { Sites } from '../sites.ts';
import { Callbacks } from '../sources/callbacks.ts';
import { FileTimes } from '../sources/fileTimes.ts';
import { Ports } from '../sources/ports.ts';
import { Resources } from '../sources/resources.ts';
import { Sockets } from '../sources/sockets.ts';
import { ThreadPool } from '../sources/threadPool.ts';
import { adoptParent, type Thread } from '../startScheduling.ts';
import { Steps } from '../steps.ts';
import type { ThreadLog } from '../threadLog.ts';
import { VirtualTime } from '../virtualTime.ts';
import { waitForDebugger } from '../waitForDebugger.ts';
import { WallClock } from '../wallClock.ts';
import { simulateChildren } from './children.ts';
import { simulateDatagrams } from './datagrams.ts';
import { simulateDisk } from './disk.ts';
import type { Member } from './enter.ts';
import { simulateInnerMessages } from './innerMessages.ts';
import { LockstepLatencies } from './latencies.ts';
import { Line } from './line.ts';
import { followLoadedCode } from './loadedCode.ts';
import { simulateLookups } from './lookups.ts';
import { bridgeNativeReaders } from './nativeReaders.ts';
import { observeProgram, refuseOutsideWork } from './observeProgram.ts';
import { PausedTimers } from './pausedTimers.ts';
import { StreamHandles } from './streamHandles.ts';
import { Turns } from './turns.ts';
import { Workers } from './workers.ts';
import { World } from './world.ts';

type LockstepThread = Pick<Thread, 'internals' | 'project' | 'clocks' | 'scripts'>;

/** `performance.now()` at the first line. */
const bootMs = 40;
/** The coordinator has the history of a run. */
const noLog: ThreadLog = { name: '', write: () => undefined };

export function startLockstep({ internals, project, clocks, scripts }: LockstepThread, member: Member, link: TracerLink): void {
  const { membership, realPid, clock } = member;
  if (isMainThread) delete process.env[membershipVariable];
  const line = new Line(internals, membership.socket, clock, member.end);
  const start = line.exchange<Start>({ key: membership.key, threadId, pid: membership.pid, realPid } satisfies Hello);
  if (membership.waitsForDebugger) waitForDebugger();
  followLoadedCode(internals, start);
  clock.advanceTo(start.traceMs);
  link.observe?.('simulatedNode', { node: start.node });

  const loop = new NativeLoop(internals);
  const notify = (): void => loop.notify();
  const sites = new Sites(internals, project, noLog, scripts);
  const latencies = new LockstepLatencies(createRandom(`${start.seed} disk`));
  const parts = createParts(internals, sites, latencies, notify);
  const { time, wallClock, operations, steps, timers } = parts;
  time.advanceTo(start.nowMs);
  line.nowMs = () => time.nowMs;
  clocks.start(time, wallClock, createRandom(start.seed), { uptimeMs: bootMs - start.nowMs, epochMs });
  member.replacements.random = createRandom(`${start.seed} bytes`);

  const resources = new Resources(parts, sites);
  const sockets = new Sockets(internals, operations, resources);
  const ports = new Ports(parts, resources);
  const world = new World({ member, start, internals, parts, resources, sites, line, link }, `${membership.pid}-${threadId}`);
  const logLimit = openLimitLog(internals, dirname(membership.socket));
  const files = simulateDisk(world, logLimit);
  replaceRequestTimeouts(internals, () => time.nowMs);
  replaceSqliteDates(internals, () => wallClock.now());
  watchRealClocks(internals, (name) => logLimit('realClock', name));
  new FileTimes(internals, () => wallClock.now());
  new ThreadPool(internals, parts, resources).install();
  const channel = adoptParent(internals, resources);
  const workers = simulate(world, files, channel);
  latencies.ofMessage = (operation, value) => workers.latencyOf(operation, value);
  if (link.findInstance !== undefined) simulateInnerMessages(world, logLimit);
  reportTimers(world);
  const turns = new Turns(world, workers, notify);
  link.waitForMessages = () => {
    link.readState?.();
    turns.waitForTurn(null);
  };
  const phases = new Phases(parts, turns);
  resources.enable();
  const onOtherCallback = (): void => {
    phases.onOtherCallback();
    notify();
  };
  new Callbacks(internals, { ...parts, resources, sockets, ports, onOtherCallback }).install();
  syncBuiltinESMExports();

  const poolWait = new PoolWait(operations, Number.POSITIVE_INFINITY);
  loop.start({
    decide(hasWaited) {
      link.restoreQueues?.();
      link.readState?.();
      return poolWait.decide() ?? turns.waitForNativeWork() ?? phases.decide(hasWaited);
    },
    resumeImmediates: timers.runImmediates,
    afterStep() {
      steps.running = undefined;
    },
  });
}

function createParts(internals: Thread['internals'], sites: Sites, delays: LockstepLatencies, notify: () => void): LoopParts {
  const time = new VirtualTime(true);
  const wallClock = new WallClock(time, undefined, { epochMs, steps: [] });
  const operations = new Operations(time, wallClock, delays, notify);
  const steps = new Steps({ time, wallClock, log: noLog, sites, operations, marks: new Map(), onEndless: () => undefined });
  return { time, wallClock, delays, operations, steps, timers: new Timers(internals, time, delays, steps, notify) };
}

/** `channel`: the handle of the IPC channel to the parent. */
function simulate(world: World, files: FileLookup, channel: object | undefined): Workers {
  const { start, line, link, parts } = world;
  const handles = new StreamHandles(world);
  if (channel !== undefined && start.channel !== null) handles.adopt(channel, 'channel', start.channel).reading = true;
  bridgeNativeReaders(world, handles);
  simulateDatagrams(world);
  simulateLookups(world);
  simulateChildren(world, handles, (fd) => files.writablePathOf(fd));
  const workers = new Workers(world);
  observeProgram(world);
  refuseOutsideWork(world, workers);
  const pauses = link.findInstance && new PausedTimers(world);
  line.onNotice = ({ noted: [kind, fields] }) => {
    link.observe?.(kind, fields);
    if (kind === 'fault' && fields.fault === 'pause' && !fields.isEnd) pauses?.pause(fields.nodes);
    const isWriting = ({ site, held }: ReturnType<Operations['ready']>[number]): boolean =>
      !site.isBackground && held[0]!.isChange === true;
    return parts.operations.ready().find(isWriting)?.site.userCode ?? null;
  };
  return workers;
}

/** The durations of faults follow those of the program's timers. Each order of magnitude is told once. */
function reportTimers({ parts, line }: World): void {
  const known = new Set<number>();
  parts.timers.onTimeout = (ms, site) => {
    const size = Math.round(Math.log2(ms));
    if (site.call === null || site.isBackground || known.has(size)) return;
    known.add(size);
    line.tell({ kind: 'timer', ms });
  };
}
