// Finds Node.js processes without records, which are known only from the spawn events of their parents or from the launcher.

import { isStop, type RunManifest } from '../../model/contract/launch.ts';
import { isNodeCommand } from '../../model/contract/nodeCommand.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { ChildExit } from '../thread/threadReplay.ts';
import type { ThreadJoins } from './joinThreads.ts';
import type { KnownThread } from './processes.ts';

export interface UntracedProcess {
  readonly pid: number;
  /** Its command line. */
  readonly name: string;
  /** If not, it may have records outside of the trace: it is still starting, or has ended before an excerpt. */
  readonly isProven: boolean;
  /**
   * Set if nothing has gone wrong: it is the watcher of Node.js, which runs no code of the user, it belongs to another run, or a signal
   * has ended it while Node.js was starting.
   */
  readonly reason?: 'watcher' | 'otherRun' | 'stoppedEarly';
}

/** Commands that run another command. */
const wrappers = new Set(['env', 'nice', 'nohup', 'time', 'timeout', 'setsid', 'stdbuf', 'sh', 'bash', 'dash', 'zsh']);

/** Node.js loads the tracer before any code of the user. On a busy machine, that can take this long. */
const maxStartNs = 2e9;

const runOption = /^--run(?:=|$)/;
const separator = /^[&|;]+$/;

/**
 * Returns the processes without records that run Node.js, directly or through a wrapper such as `env` or a shell. Ignores a wrapper if its
 * child is known, and processes whose records may have been deleted because of the limits. O(spawns + threads).
 * @param isWhole - whether the trace covers its run from the start to the end
 */
export function findUntraced(
  manifest: RunManifest,
  { unmatchedSpawns }: ThreadJoins,
  threads: readonly KnownThread[],
  isWhole: boolean,
): readonly UntracedProcess[] {
  const { untraced = [], expired } = manifest;
  const signalTimeOf = createSignalLookup(manifest, threads);
  const parents = new Set([...threads.map(({ header }) => header.parentPid), ...untraced.map(({ parentPid }) => parentPid)]);
  const ofOtherRuns = new Set(threads.flatMap(({ replay }) => [...replay.node.childrenOfOtherRuns]));
  const spawned = unmatchedSpawns.flatMap(({ spawn: { id: pid, name }, thread, timeNs }): UntracedProcess[] => {
    if (ofOtherRuns.has(pid)) return [{ pid, name, isProven: true, reason: 'otherRun' }];
    const isMissing = pid > 0 && runsNode(name) && !parents.has(pid) && timeNs > (expired?.lastStartNs ?? -1);
    const isStoppedEarly = isMissing && isNodeCommand(name.split(' ')[0]) && signalTimeOf(thread, pid, timeNs) - timeNs < maxStartNs;
    if (isStoppedEarly) return [{ pid, name, isProven: false, reason: 'stoppedEarly' }];
    // The records of a watcher's program can come later.
    const isWatcher = !isWhole && hasWatchOption(name);
    return isMissing ? [{ pid, name, isProven: isWhole, ...(isWatcher && { reason: 'watcher' }) }] : [];
  });
  const pids = new Set(spawned.map(({ pid }) => pid));
  const seenByLauncher = untraced.filter(({ pid, name }) => !pids.has(pid) && runsNode(name));
  const seen = seenByLauncher.map(({ pid, name }): UntracedProcess => {
    const isWatcher = parents.has(pid) && hasWatchOption(name);
    return { pid, name, isProven: true, ...(isWatcher && { reason: 'watcher' }) };
  });
  return [...spawned, ...seen];
}

/** Returns a function that finds when a signal has ended a child of a thread; infinity if none has. */
function createSignalLookup(
  { ended }: RunManifest,
  threads: readonly KnownThread[],
): (thread: number, pid: number, spawnNs: number) => number {
  const exitsByThread = new Map<number, Map<number, ChildExit[]>>();
  const isRunStopped = ended !== undefined && isStop(ended);
  return (thread, pid, spawnNs) => {
    const { childExits } = threads[thread].replay;
    const exits = entryOf(exitsByThread, thread, () => Map.groupBy(childExits, ({ id }) => id));
    const exit = exits.get(pid)?.find(({ kind, timeNs }) => kind === 'process' && timeNs >= spawnNs);
    if (exit !== undefined) return exit.signal === '' ? Number.POSITIVE_INFINITY : exit.timeNs;
    // Ctrl+C ends the parent too, which then can't record the end of its child.
    return isRunStopped ? ended.atNs : Number.POSITIVE_INFINITY;
  };
}

function hasWatchOption(command: string): boolean {
  return hasNodeOption(command, /^--watch(?:-path)?(?:=|$)/);
}

/** In `node tool.js --watch`, the option is that of the script. A word after an option may be its value. */
function hasNodeOption(command: string, option: RegExp): boolean {
  const words = command.split(/\s+/);
  const optionAt = words.findIndex((word) => option.test(word));
  const scriptAt = words.findIndex((word, at) => at > 0 && !word.startsWith('-') && !/^-[^=]*$/.test(words[at - 1]));
  return optionAt > 0 && (scriptAt < 0 || optionAt < scriptAt);
}

/** For example `node x.js`, `/usr/bin/env -i node x.js` and `sh -c node x.js`, but not `node --version` and `node --run x`, which run no JavaScript. */
function runsNode(command: string): boolean {
  if (/ (-v|--version|-h|--help)$/.test(command)) return false;
  const words = command.split(/\s+/);
  if (isNodeCommand(words[0] ?? '')) return !hasNodeOption(command, runOption);
  return wrappers.has(words[0]?.replace(/^.*[/\\]/, '') ?? '') && words.some(startsNode);
}

/** As the last word of another program's command, `node` is only a name, as in `which node`. */
function startsNode(word: string, at: number, words: readonly string[]): boolean {
  if (!isNodeCommand(word) || runOption.test(words[at + 1] ?? '')) return false;
  if (at + 1 < words.length && !separator.test(words[at + 1]!)) return true;
  const first = words.findLastIndex((each, index) => index < at && separator.test(each)) + 1;
  return words.slice(first, at).every((each) => wrappers.has(each.replace(/^.*[/\\]/, '')) || !/^[a-z][\w-]*$/.test(each));
}
