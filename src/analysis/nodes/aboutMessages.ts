// Decides whether the point of a run is its messages, so that its view or its headline starts with them.

import { spanCode, transportCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import { isSimulated } from '../../model/stored/machine.ts';
import { hasNodeFacts } from '../../model/trace/nodes.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { openingOf } from '../declared.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { livesOf } from '../threadNames.ts';
import { hasOwnName, internalTransports, isWithCreator } from './nameMessages.ts';
import { presumedPortsOf } from './presumedPorts.ts';

const minMessages = 10;

/** True if it is simulated, or has annotations or instances, or named messages among at least three peers. */
export function isAboutMessages(trace: Trace): boolean {
  if (isSimulated(trace.header) || trace.threads.some(({ node }) => hasNodeFacts(node))) return true;
  if (trace.header.imported !== undefined)
    return trace.header.imported.format !== 'chrome' && (trace.messages.count > 0 || trace.spans.count === 0);
  // Snapshots of a live trace share their messages.
  const known = verdictOf(trace.messages);
  known.value ??= trace.threads.length > 2 && hasPeers(trace);
  return known.value;
}

/** Also true if three processes, threads or peers in one thread talk to each other, unless they do so for tests. A program can choose itself. */
export function opensInMessages(trace: Trace): boolean {
  const view = openingOf(trace)?.view;
  if (view) return view === 'messages';
  if (isAboutMessages(trace)) return true;
  const known = verdictOf(trace.messages);
  known.opens ??=
    trace.header.imported === undefined &&
    !hasTests(trace) &&
    ((trace.threads.length > 2 && haveThreeTalked(trace)) || presumedPortsOf(trace).ports.size > 0);
  return known.opens;
}

const verdictOf = oncePerTrace((_: Trace['messages']): { value?: boolean; opens?: boolean } => ({}));

export function hasTests({ spans }: Trace): boolean {
  for (let span = 0; span < spans.count; span++) if (spans.kind[span] === spanCode.test) return true;
  return false;
}

/** Whether a node has two partners, apart from its creator and the threads that it has started. O(messages). */
function haveThreeTalked(trace: Trace): boolean {
  const { count, send, receive, transport } = trace.messages;
  const lives = livesOf(trace);
  const partners = new Map<number, Set<number>>();
  const add = (node: number, partner: number): number => entryOf(partners, node, () => new Set()).add(partner).size;
  for (let row = 0; row < count; row++) {
    if (send[row] < 0 || receive[row] < 0 || internalTransports.has(transport[row])) continue;
    const [from, to] = [lives[threadOfEvent(trace, send[row])].first, lives[threadOfEvent(trace, receive[row])].first];
    if (from !== to && !isWithCreator(trace, row) && Math.max(add(from, to), add(to, from)) > 1) return true;
  }
  return false;
}

/** Requests do not count: services and tests make them too. O(messages). */
function hasPeers(trace: Trace): boolean {
  const { count, send, receive, transport } = trace.messages;
  const lives = livesOf(trace);
  const pairs = new Map<number, number>();
  const ignored = [transportCode.http, transportCode.http2, transportCode.atomics, transportCode.webLock, transportCode.workerStdio];
  for (let row = 0; row < count; row++) {
    if (!hasOwnName(trace, row) || send[row] < 0 || receive[row] < 0 || ignored.includes(transport[row])) continue;
    const [from, to] = [lives[threadOfEvent(trace, send[row])].first, lives[threadOfEvent(trace, receive[row])].first];
    // Between a thread and its creator, they are the commands and results of a pool or a test runner.
    if (from === to || trace.threads[from].creator === to || trace.threads[to].creator === from) continue;
    const key = Math.min(from, to) * lives.length + Math.max(from, to);
    pairs.set(key, (pairs.get(key) ?? 0) + 1);
  }
  return pairs.size > 2 || (pairs.size === 2 && [...pairs.values()].reduce((sum, each) => sum + each, 0) >= minMessages);
}
