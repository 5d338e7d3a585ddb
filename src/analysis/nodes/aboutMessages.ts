// Decides whether the point of a run is its messages, so that its view and its headline start with them.

import { transportCode } from '../../model/codes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { livesOf } from '../threadNames.ts';

const minMessages = 10;

/** True if it has annotations, or named messages among at least three peers. */
export function isAboutMessages(trace: Trace): boolean {
  if (trace.threads.some(({ node }) => node !== undefined && node.annotations.length > 0)) return true;
  if (trace.header.imported !== undefined)
    return trace.header.imported.format !== 'chrome' && (trace.messages.count > 0 || trace.spans.count === 0);
  // Snapshots of a live trace share their messages.
  const known = verdictOf(trace.messages);
  known.value ??= trace.threads.length > 2 && hasPeers(trace);
  return known.value;
}

const verdictOf = oncePerTrace((_: Trace['messages']): { value?: boolean } => ({}));

/** Requests do not count: services and tests make them too. O(messages). */
function hasPeers(trace: Trace): boolean {
  const { count, name, send, receive, transport } = trace.messages;
  const lives = livesOf(trace);
  const pairs = new Map<number, number>();
  const ignored = [transportCode.http, transportCode.http2, transportCode.atomics, transportCode.workerStdio];
  for (let row = 0; row < count; row++) {
    if (name[row] === 0 || send[row] < 0 || receive[row] < 0 || ignored.includes(transport[row])) continue;
    const [from, to] = [lives[threadOfEvent(trace, send[row])].first, lives[threadOfEvent(trace, receive[row])].first];
    // Between a thread and its creator, they are the commands and results of a pool or a test runner.
    if (from === to || trace.threads[from].creator === to || trace.threads[to].creator === from) continue;
    const key = Math.min(from, to) * lives.length + Math.max(from, to);
    pairs.set(key, (pairs.get(key) ?? 0) + 1);
  }
  return pairs.size > 2 || (pairs.size === 2 && [...pairs.values()].reduce((sum, each) => sum + each, 0) >= minMessages);
}
