// Finds Node.js processes without records, which are known only from the spawn events of their parents or from the launcher.

import type { RunManifest } from '../../model/contract/launch.ts';
import { isNodeCommand } from '../../model/contract/nodeCommand.ts';
import type { ThreadJoins } from './joinThreads.ts';
import type { KnownThread } from './processes.ts';

export interface UntracedProcess {
  readonly pid: number;
  /** Its command line. */
  readonly name: string;
  /** If not, it may have records outside of the trace: it is still starting, or has ended before an excerpt. */
  readonly isProven: boolean;
  /** Set if nothing has gone wrong: it is the watcher of Node.js, which runs no code of the user, or it belongs to another run. */
  readonly reason?: 'watcher' | 'otherRun';
}

/** Commands that run another command. */
const wrappers = new Set(['env', 'nice', 'nohup', 'time', 'timeout', 'setsid', 'stdbuf', 'sh', 'bash', 'dash', 'zsh']);

const separator = /^[&|;]+$/;

/**
 * Returns the processes without records that run Node.js, directly or through a wrapper such as `env` or a shell. Ignores a wrapper if its
 * child is known, and processes whose records may have been deleted because of the limits. O(spawns + threads).
 * @param isWhole - whether the trace covers its run from the start to the end
 */
export function findUntraced(
  { untraced = [], expired }: RunManifest,
  { unmatchedSpawns }: ThreadJoins,
  threads: readonly KnownThread[],
  isWhole: boolean,
): readonly UntracedProcess[] {
  const parents = new Set([...threads.map(({ header }) => header.parentPid), ...untraced.map(({ parentPid }) => parentPid)]);
  const ofOtherRuns = new Set(threads.flatMap(({ replay }) => [...replay.node.childrenOfOtherRuns]));
  const spawned = unmatchedSpawns.flatMap(({ spawn: { id: pid, name }, timeNs }): UntracedProcess[] => {
    if (ofOtherRuns.has(pid)) return [{ pid, name, isProven: true, reason: 'otherRun' }];
    const isMissing = pid > 0 && runsNode(name) && !parents.has(pid) && timeNs > (expired?.lastStartNs ?? -1);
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

/** In `node tool.js --watch`, the option is that of the script. A word after an option may be its value. */
function hasWatchOption(command: string): boolean {
  const words = command.split(/\s+/);
  const watchAt = words.findIndex((word) => /^--watch(?:-path)?(?:=|$)/.test(word));
  const scriptAt = words.findIndex((word, at) => at > 0 && !word.startsWith('-') && !/^-[^=]*$/.test(words[at - 1]));
  return watchAt > 0 && (scriptAt < 0 || watchAt < scriptAt);
}

/** For example `node x.js`, `/usr/bin/env -i node x.js` and `sh -c node x.js`, but not `node --version`, which runs no program. */
function runsNode(command: string): boolean {
  if (/ (-v|--version|-h|--help)$/.test(command)) return false;
  const words = command.split(/\s+/);
  return isNodeCommand(words[0] ?? '') || (wrappers.has(words[0]?.replace(/^.*[/\\]/, '') ?? '') && words.some(startsNode));
}

/** As the last word of another program's command, `node` is only a name, as in `which node`. */
function startsNode(word: string, at: number, words: readonly string[]): boolean {
  if (!isNodeCommand(word)) return false;
  if (at + 1 < words.length && !separator.test(words[at + 1]!)) return true;
  const first = words.findLastIndex((each, index) => index < at && separator.test(each)) + 1;
  return words.slice(first, at).every((each) => wrappers.has(each.replace(/^.*[/\\]/, '')) || !/^[a-z][\w-]*$/.test(each));
}
