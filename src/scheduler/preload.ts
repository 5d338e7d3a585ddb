// The scheduler's preload: takes over the event loop of a thread when its user code starts, or prepares it for `explore --duplicate`.

import { appendFileSync, existsSync, readFileSync, realpathSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join, resolve, sep } from 'node:path';
import { isInternalThread, isMainThread, threadId } from 'node:worker_threads';
import { attempt } from '../model/attempt.ts';
import {
  contractFileName,
  type SchedulerContract,
  schedulerVariable,
  slotVariable,
  startedByUserVariable,
} from '../model/schedule/contract.ts';
import { type Membership, membershipVariable, type TracerLink, tracerLinkGlobal } from '../model/schedule/lockstep.ts';
import { type DuplicationContract, refusalsFileName } from '../model/schedule/trials.ts';
import { isInPackage } from '../model/userCode.ts';
import { watchTool, withoutCaches } from './children/watchTool.ts';
import { Clocks } from './clocks.ts';
import { shareCompiledCode } from './compileCache.ts';
import { startDuplicating } from './duplicates/startDuplicating.ts';
import { guardNetwork } from './guard/guardNetwork.ts';
import { loadInternals } from './internals.ts';
import { keepRunner, logUses } from './keepRunner.ts';
import { openLimitLog } from './limitLog.ts';
import { enter, findMembership } from './lockstep/enter.ts';
import { addEvaluatedFile } from './lockstep/loadedCode.ts';
import { startLockstep } from './lockstep/startLockstep.ts';
import { showOriginalNames } from './originalNames.ts';
import { orExit, reportFailuresIn } from './ownFailures.ts';
import { isEntryToUserCode, Project } from './project.ts';
import { Scripts } from './scripts.ts';
import { watchServers } from './servers/watchServers.ts';
import { takeParent } from './sources/otherThreads.ts';
import { startScheduling, type Thread, watchFilesAndChildren } from './startScheduling.ts';
import { openThreadLog, threadName } from './threadLog.ts';

type Run = Pick<Thread, 'folder' | 'contract' | 'inheritance' | 'internals' | 'project'>;

const folder = process.env[schedulerVariable];
const membership = isInternalThread ? undefined : findMembership();
if (membership !== undefined) orExit(() => joinCluster(membership));
// A process can outlive its run.
else if (folder !== undefined && !isInternalThread && existsSync(join(folder, contractFileName))) orExit(() => joinRun(folder));

function joinRun(folder: string): void {
  reportFailuresIn(folder);
  const contract = JSON.parse(readFileSync(join(folder, contractFileName), 'utf8')) as SchedulerContract;
  if (contract.duplication !== undefined) confine(folder, contract.duplication);
  if (contract.compileCache !== undefined) shareCompiledCode(contract.compileCache);
  if (onlyStartsTests()) return;
  const internals = loadInternals();
  const inheritance = { scheduler: contract.scheduler, variables: { [schedulerVariable]: folder, [slotVariable]: folder } };
  const run = { folder, contract, inheritance, internals, project: new Project(contract.root) };
  if (contract.duplication === undefined) prepareScheduling(run);
  else prepareDuplicating(run);
}

function confine(folder: string, { allowedHosts }: DuplicationContract): void {
  const file = join(folder, refusalsFileName);
  // The process can outlive its run.
  guardNetwork(allowedHosts, (host, port) => attempt(() => appendFileSync(file, `${JSON.stringify({ host, port })}\n`)));
}

function prepareDuplicating(run: Run): void {
  const { internals, folder } = run;
  const isOfUser = !isTool(run.project, false) || process.env[startedByUserVariable] !== undefined;
  // A test runner loads the user's code into its own processes, so their servers count too.
  watchServers(internals, folder, () => true);
  watchFilesAndChildren(run, withoutCaches(openLimitLog(internals, folder)), () => isOfUser, undefined);
  startDuplicating(internals);
  syncBuiltinESMExports();
}

/** A tracer loads this file first, and starts it when its own hooks are in place. */
function joinCluster(own: Membership): void {
  reportFailuresIn(dirname(own.socket));
  const internals = loadInternals();
  const member = enter(own, internals);
  const start = (link: TracerLink): void => {
    const project = new Project(own.root);
    const scripts = new Scripts(project, showOriginalNames(internals, own.root, own.debuggedRoot));
    const thread = { internals, project, scripts, clocks: new Clocks(internals) };
    const isInTool = isTool(project, true);
    let isStarted = !isInTool;
    const variables = { [slotVariable]: process.env[slotVariable], [membershipVariable]: process.env[membershipVariable] };
    if (isInTool) watchTool(internals, { ...own, folder: dirname(own.socket), variables }, () => isStarted);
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

function prepareScheduling(run: Run): void {
  const { folder, contract, inheritance, internals, project } = run;
  const parent = takeParent();
  const isInTool = isTool(project, parent !== undefined);
  let isStarted = false;
  const start = (entry: string): void => {
    isStarted = true;
    if (contract.keepsRunner) logUses(internals, folder);
    const native = [parent?.origin, project.withoutRoot(entry), parent === undefined && !isInTool ? threadId : ''].join(' ');
    // A schedule is the same on all platforms, except those that an earlier release has stored on Windows, which name a thread by backslashes.
    const identity = threadName(native, 1) in contract.plan.delays ? native : native.replaceAll(sep, '/');
    startScheduling(thread, openThreadLog(internals, folder, identity), isInTool);
  };
  const onScript = (path: string): void => {
    if (isStarted || !isEntryToUserCode(path)) return;
    orExit(() => start(path));
    if (!contract.usesSourceMaps) process.nextTick(() => scripts.stopWatching());
  };
  const scripts = new Scripts(project, showOriginalNames(internals, contract.root, contract.debuggedRoot));
  const { folders } = contract;
  const isStartedByUser = process.env[startedByUserVariable] !== undefined;
  watchServers(internals, folder, () => isStarted || isStartedByUser);
  if (isInTool && folders) watchTool(internals, { ...inheritance, folder, folders }, () => isStarted);
  if (isInTool && contract.keepsRunner) keepRunner(folder);
  const thread: Thread = { ...run, parent, clocks: new Clocks(internals), scripts };
  if (isInTool || contract.usesSourceMaps) scripts.watch(onScript);
  if (!isInTool) start(parent === undefined ? process.argv.slice(1).join(' ') : '');
}

/** `node --test` runs each file in a child process by default. It then has no inspector, which the scheduler needs. */
function onlyStartsTests(): boolean {
  return process.execArgv.includes('--test') && !/test-isolation[= ]none/.test(`${process.execArgv.join(' ')} ${process.env.NODE_OPTIONS}`);
}

/** A tool, such as npm or a test runner, is not scheduled until it loads user code. Many of its processes never do. */
function isTool(project: Project, hasScheduledParent: boolean): boolean {
  if (!isMainThread) return !hasScheduledParent;
  if (process.execArgv.includes('--test')) return true;
  const entry = process.argv[1];
  return entry !== undefined && existsSync(entry) && isInPackage(project.pathOf(realpathSync(entry)));
}
