// Cleans up if this process dies without a chance to do so, as it does by SIGKILL. A guard is a small shell, so Windows has none.

import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import type { Writable } from 'node:stream';
import { hasProcessGroups } from './processes.ts';

/** Keeps the list of groups: `+ 12` adds one, and `- 12` removes it. The system closes its input when this process dies. */
const groupsScript = `groups=; while read -r change group; do
  kept=; for each in $groups; do [ "$each" = "-$group" ] || kept="$kept $each"; done
  groups=$kept; [ "$change" = - ] || groups="$groups -$group"
done
[ -n "$groups" ] || exit
[ "$1" = 0 ] || { kill -s TERM -- $groups; sleep "$1"; }
kill -s KILL -- $groups`;

/** One shell for each grace period. */
const groupGuards = new Map<number, ChildProcess>();

/**
 * Ends a process group if this process dies. With a grace period, the group gets SIGTERM first.
 * @param pid - of the leader of the group
 * @returns the function to call when the group has ended
 */
export function guardGroup(pid: number | undefined, graceMs: number): () => void {
  if (pid === undefined || !hasProcessGroups) return () => undefined;
  const guard = groupGuards.get(graceMs) ?? startGuard(groupsScript, [String(Math.ceil(graceMs / 1000))]);
  groupGuards.set(graceMs, guard);
  guard.stdin?.write(`+ ${pid}\n`);
  return () => void guard.stdin?.write(`- ${pid}\n`);
}

/** Runs a script of Node.js if this process dies before it has called the returned function. */
export function guardWithScript(script: string, argument: string): () => void {
  return startScriptGuard(script, argument).release;
}

export interface ScriptGuard {
  /** The script also waits for the end of a child that inherits this pipe. Null without a guard. */
  readonly pipe: Writable | null;
  readonly release: () => void;
}

/** As {@link guardWithScript}. */
export function startScriptGuard(script: string, argument: string): ScriptGuard {
  const pipe = hasProcessGroups ? startGuard('read -r line || exec "$GUARD_NODE" "$@"', [script, argument]).stdin : null;
  return { pipe, release: () => void pipe?.end('\n') };
}

/** It is in a group of its own, so that it survives a signal to the group of this process. */
function startGuard(script: string, args: readonly string[]): ChildProcess {
  const guard = spawn('/bin/sh', ['-c', script, 'trace-concurrency', ...args], {
    cwd: '/',
    // With Node.js among its arguments, a trace of this process would take the shell for an untraced Node.js process.
    env: { PATH: process.env.PATH, ELECTRON_RUN_AS_NODE: '1', GUARD_NODE: process.execPath },
    stdio: ['pipe', 'ignore', 'ignore'],
    detached: true,
  });
  // The command also runs without its guard.
  for (const emitter of [guard, guard.stdin]) emitter?.on('error', () => undefined);
  guard.unref();
  (guard.stdin as Socket | null)?.unref();
  return guard;
}
