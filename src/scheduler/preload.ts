// The scheduler's preload: guards a thread, and takes over its event loop when user code starts, unless the run is unscheduled.

import { existsSync, readFileSync, realpathSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join, resolve, sep } from 'node:path';
import { performance } from 'node:perf_hooks';
import { isInternalThread, isMainThread, threadId } from 'node:worker_threads';
import {
  contractFileName,
  type SchedulerContract,
  schedulerVariable,
  slotVariable,
  startedByUserVariable,
} from '../model/schedule/contract.ts';
import { type Membership, membershipVariable, type TracerLink, tracerLinkGlobal } from '../model/schedule/lockstep.ts';
import { isInPackage } from '../model/userCode.ts';
import { watchTool } from './children/watchTool.ts';
import { Clocks } from './clocks.ts';
import { shareCompiledCode } from './compileCache.ts';
import { startDuplicating } from './duplicates/startDuplicating.ts';
import { guardThread } from './guard/guardThread.ts';
import { ProgramGuard } from './guard/programs.ts';
import { loadInternals } from './internals.ts';
import { keepRunner, logUses } from './keepRunner.ts';
import { enter, findMembership } from './lockstep/enter.ts';
import { addEvaluatedFile } from './lockstep/loadedCode.ts';
import { startLockstep } from './lockstep/startLockstep.ts';
import { showOriginalNames } from './originalNames.ts';
import { orExit, reportFailuresIn } from './ownFailures.ts';
import { isEntryToUserCode, isInRunnerPackage, Project } from './project.ts';
import { reportSecrets } from './reportSecrets.ts';
import { startInjecting } from './retries/startInjecting.ts';
import { Scripts } from './scripts.ts';
import { type WatchedServers, watchServers } from './servers/watchServers.ts';
import { takeParent } from './sources/otherThreads.ts';
import { startScheduling, type Thread } from './startScheduling.ts';
import { openThreadLog, threadName } from './threadLog.ts';
import { type WatchedThread, watchUnscheduled } from './watchProgram.ts';

interface UserCode {
  /** Whether this thread runs the user's program. In a tool, that begins with the first file of the user. */
  isStarted: boolean;
  /** Whether the user's code has started this process. */
  readonly isStartedByUser: boolean;
}

// A resolver such as Yarn's Plug'n'Play has a cache of its own, and so loads a preload again.
const loadedKey = Symbol.for('trace-concurrency.scheduler');
if (!isInternalThread && !Object.hasOwn(performance, loadedKey)) joinOnce();

function joinOnce(): void {
  const folder = process.env[schedulerVariable];
  const membership = findMembership();
  // A process can outlive its run.
  const hasRun = folder !== undefined && existsSync(join(folder, contractFileName));
  if (membership === undefined && !hasRun) return;
  Object.defineProperty(performance, loadedKey, { value: true });
  orExit(() => (membership === undefined ? joinRun(folder!) : joinCluster(membership)));
}

function joinRun(folder: string): void {
  reportFailuresIn(folder);
  const contract = JSON.parse(readFileSync(join(folder, contractFileName), 'utf8')) as SchedulerContract;
  const user: UserCode = { isStarted: false, isStartedByUser: process.env[startedByUserVariable] !== undefined };
  const isProgram = (): boolean => user.isStarted || user.isStartedByUser;
  if (contract.compileCache !== undefined) shareCompiledCode(contract.compileCache);
  const internals = onlyStartsTests() ? undefined : loadInternals();
  if (contract.guard !== undefined) guardThread(folder, contract.guard, isProgram);
  if (internals === undefined) return;

  reportSecrets(internals, folder);
  const inheritance = { scheduler: contract.scheduler, variables: { [schedulerVariable]: folder, [slotVariable]: folder } };
  const project = new Project(contract.root);
  const scripts = new Scripts(project, showOriginalNames(internals, contract.root, contract.debuggedRoot));
  const programs = new ProgramGuard(internals, folder, contract.guard);
  const servers = watchServers(internals, folder, isProgram);
  prepareThread({ folder, contract, inheritance, internals, project, scripts, programs }, user, servers);
}

/** A tracer loads this file first, and starts it when its own hooks are in place. */
function joinCluster(own: Membership): void {
  reportFailuresIn(dirname(own.socket));
  const internals = loadInternals();
  reportSecrets(internals, dirname(own.socket));
  const project = new Project(own.root);
  const isInTool = isTool(project, true);
  // The simulation later replaces what these two watch.
  if (isInTool) watchServers(internals, dirname(own.socket), () => false);
  if (isInTool && own.guard !== undefined) guardThread(dirname(own.socket), own.guard, () => false);
  const member = enter(own, internals);
  const start = (link: TracerLink): void => {
    const scripts = new Scripts(project, showOriginalNames(internals, own.root, own.debuggedRoot));
    const thread = { internals, project, scripts, clocks: new Clocks(internals) };
    let isStarted = !isInTool;
    const variables = { [slotVariable]: process.env[slotVariable], [membershipVariable]: process.env[membershipVariable] };
    if (isInTool)
      watchTool(internals, { ...own, folder: dirname(own.socket), variables, isTestRunner: runsTests(project) }, () => isStarted);
    if (isStarted && !own.isExplained) return startLockstep(thread, member, link);
    scripts.watch((path) => {
      if (isInTool) addEvaluatedFile(resolve(own.root, path));
      if (isStarted || !isEntryToUserCode(path)) return;
      isStarted = true;
      orExit(() => startLockstep(thread, member, link));
    });
    if (isStarted) startLockstep(thread, member, link);
  };
  const link = Reflect.get(globalThis, tracerLinkGlobal) as TracerLink | undefined;
  if (link === undefined) start({});
  else Object.assign(link, { elapsedMs: () => member.clock.read(), start: () => orExit(() => start(link)) });
}

function prepareThread(watched: WatchedThread, user: UserCode, servers: WatchedServers): void {
  const { folder, contract, inheritance, internals, project, scripts, programs } = watched;
  const isScheduled = contract.mode === 'schedule';
  const parent = isScheduled ? takeParent() : undefined;
  const isInTool = isTool(project, parent !== undefined);
  const { folders, guard } = contract;
  if (isInTool) watchTool(internals, { ...inheritance, folder, folders, guard, isTestRunner: runsTests(project) }, () => user.isStarted);
  if (isInTool && contract.keepsRunner) keepRunner(folder);
  if (contract.mode === 'duplicate') startDuplicating(watched);
  if (contract.retries !== undefined) startInjecting(watched, contract.retries);

  const thread: Thread | undefined = isScheduled ? { ...watched, parent, servers, clocks: new Clocks(internals) } : undefined;
  const start = (entry: string): void => {
    user.isStarted = true;
    if (thread === undefined) watchUnscheduled(watched, isInTool);
    else schedule(thread, entry, isInTool);
    syncBuiltinESMExports();
  };
  const watchesScripts = isInTool || contract.usesSourceMaps;
  let hasUserCode = false;
  programs.guardAddons(() => hasUserCode || !watchesScripts);
  programs.guardDatabases(internals);
  if (!isInTool) programs.guardUnknownApis(internals);
  const onScript = (path: string): void => {
    if (hasUserCode || !isEntryToUserCode(path)) return;
    hasUserCode = true;
    if (!user.isStarted) orExit(() => start(path));
    if (!isScheduled || !contract.usesSourceMaps) process.nextTick(() => scripts.stopWatching());
  };
  if (watchesScripts) scripts.watch(onScript);
  if (!isInTool) start(parent === undefined ? process.argv.slice(1).join(' ') : '');
}

function schedule(thread: Thread, entry: string, isInTool: boolean): void {
  const { folder, contract, internals, project, parent } = thread;
  if (contract.keepsRunner) logUses(internals, folder);
  const native = [parent?.origin, project.withoutRoot(entry), parent === undefined && !isInTool ? threadId : ''].join(' ');
  // A schedule is the same on all platforms, except those that an earlier release has stored on Windows, which name a thread by backslashes.
  const identity = threadName(native, 1) in contract.plan.delays ? native : native.replaceAll(sep, '/');
  startScheduling(thread, openThreadLog(internals, folder, identity), isInTool);
}

/** `node --test` runs each file in a child process by default. It then has no inspector, which the scheduler needs. */
function onlyStartsTests(): boolean {
  return process.execArgv.includes('--test') && !/test-isolation[= ]none/.test(`${process.execArgv.join(' ')} ${process.env.NODE_OPTIONS}`);
}

/** A tool, such as npm or a test runner, is not scheduled until it loads user code. Many of its processes never do. */
function isTool(project: Project, hasScheduledParent: boolean): boolean {
  if (!isMainThread) return !hasScheduledParent;
  if (process.execArgv.includes('--test')) return true;
  return isInPackage(entryOf(project));
}

function runsTests(project: Project): boolean {
  return isInRunnerPackage(entryOf(project));
}

/** The project path of the main script; empty if there is none. */
function entryOf(project: Project): string {
  const entry = process.argv[1];
  return entry !== undefined && existsSync(entry) ? project.pathOf(realpathSync(entry)) : '';
}
