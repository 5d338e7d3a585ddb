// Says which command a wait was for, and splits its time: queued in the library, connecting, behind another command, and at the server.

import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import type { Basis } from '../../model/trace/attribution.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { WaitIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { callsOf, commandOfWait } from '../attribution/commandCalls.ts';
import { endedAt, nameOf, sentAt, threadOf, unreadFrom } from '../attribution/commandFacts.ts';
import { endingTimer, endOfWait, lastCalleesOf } from '../attribution/libraryWaits.ts';
import { detailOf } from '../coverage.ts';
import { seenUntil } from '../traceEnd.ts';
import { openingOf } from './openings.ts';
import { mayBeServedByOwnThread } from './ownServers.ts';

export interface ServiceWait {
  /** The one that has ended the wait, or else the last of its call. */
  readonly command: Command;
  readonly basis: Basis;
  /** `Postgres UPDATE stock` */
  readonly name: string;
  readonly queuedNs: Nanoseconds;
  /** Its connection was being opened. */
  readonly connectingNs: Nanoseconds;
  readonly behindNs: Nanoseconds;
  /** Includes the network, and a short time in which the answer waited for a busy thread. */
  readonly serverNs: Nanoseconds;
  /** The thread did not poll, so it is unknown when the answer arrived. */
  readonly busyNs: Nanoseconds;
}

/**
 * Null unless the wait is known to be for a command, and that command explains at least half of it. Each part is cut to the wait and
 * to `untilNs`:
 *
 *     the wait      ├──────────────────────────────────────────────────┤
 *     the command              write      first in line      last poll      answer read
 *     the parts     │  queued  │  behind  │  at the server   │  busy    │
 *
 * In `const rows = query(); await other; await rows`, the write precedes the second wait, so nothing of that wait counts as queued.
 * O(hops of the wait + commands of its call).
 */
export function serviceWaitOf(trace: Trace, wait: WaitIndex, untilNs: Nanoseconds = Infinity): ServiceWait | null {
  if (trace.commands === undefined || wait < 0) return null;
  const own = callsOf(trace).byWait.get(wait) ?? [];
  const link = commandOfWait(trace, wait);
  if (link === null || (!link.hasEndedWait && isOutlasted(trace, wait, link.command))) return null;
  const { command, basis } = link;
  const fromNs = trace.waits.startNs.at(wait);
  const lastNs = seenUntil(trace, threadOf(trace, command)) || runOf(trace, threadOf(trace, command)).durationNs;
  const toNs = Math.min(endOfWait(trace, wait), lastNs, untilNs);
  const within = (atNs: Nanoseconds): Nanoseconds => Math.max(fromNs, Math.min(toNs, atNs));
  const endNs = within(endedAt(trace, command));
  // A combinator can wait for much else, or be ended by it.
  const isOvertaken = endedAt(trace, command) > endOfWait(trace, wait) && aggregateOfWait(trace, wait) >= 0 && endingTimer(trace, wait) < 0;
  if (isOvertaken || 2 * (toNs - endNs) > toNs - fromNs) return null;
  const sentNs = within(sentAt(trace, command));
  // The last poll can precede the write.
  const unreadNs = Math.max(sentNs, within(unreadFrom(trace, command)));
  const firstNs = Math.min(unreadNs, within(sentAt(trace, command) + command.behindNs));
  // A call that sends several commands, such as a whole transaction, was queued only before the first.
  const isOwn = own.includes(command);
  const start = own.find(({ role }) => role !== 'connect') ?? command;
  // A wait for other functions ends with their last command, which may be a small part of it. So does one for a whole transaction.
  const endsTransaction = start !== command && (command.role === 'commit' || command.role === 'rollback');
  if ((!isOwn || endsTransaction) && 2 * (endNs - sentNs) < toNs - fromNs) return null;
  // A function of another name that returns the library's promise has used the time until its end.
  const callee = detailOf(trace, threadOf(trace, command), fromNs, toNs) === 'full' ? undefined : lastCalleesOf(trace).get(wait);
  const returnedNs = callee === undefined ? fromNs : within(trace.tasks.settledNs.at(callee));
  // One that ends long after the command was sent has only run beside it.
  const calledNs = returnedNs <= (sentNs + endNs) / 2 ? returnedNs : fromNs;
  if (2 * (calledNs - fromNs) > toNs - fromNs) return null;
  const unsentNs = isOwn && start === command ? Math.max(0, sentNs - calledNs) : 0;
  const opening = openingOf(trace, command);
  const connectingNs = Math.max(0, Math.min(sentNs, opening.toNs) - Math.max(calledNs, opening.fromNs));
  return {
    command,
    basis,
    name: nameOf(trace, command),
    queuedNs: Math.max(0, unsentNs - connectingNs),
    connectingNs,
    behindNs: firstNs - sentNs,
    serverNs: unreadNs - firstNs,
    busyNs: endNs - unreadNs,
  };
}

/** For a command whose answer has not ended the wait: whether the trace shows that answer, so that the wait went on for something else. */
function isOutlasted(trace: Trace, wait: WaitIndex, command: Command): boolean {
  const endNs = endOfWait(trace, wait);
  return command.settle >= 0 && endedAt(trace, command) <= endNs && (Number.isFinite(endNs) || aggregateOfWait(trace, wait) >= 0);
}

/** How much of a time range in a wait its command certainly had no answer, however busy the thread was. */
export function unansweredTime(trace: Trace, wait: WaitIndex, fromNs: Nanoseconds, toNs: Nanoseconds): Nanoseconds {
  const command = serviceWaitOf(trace, wait)?.command;
  if (command === undefined || mayBeServedByOwnThread(trace, command)) return 0;
  return Math.max(0, Math.min(toNs, command.polledNs) - Math.max(fromNs, sentAt(trace, command)));
}

export function isMostlyQueued({ queuedNs, connectingNs, behindNs, serverNs, busyNs }: ServiceWait): boolean {
  return queuedNs > connectingNs + behindNs + serverNs + busyNs;
}

/** Smaller parts are not worth a word. */
export const minShare = 0.1;

/** `2.9 s queued in the library, 3 ms at the server`. Null if the server has taken nearly all of it. */
function describeSplit(
  trace: Trace,
  { command, queuedNs, connectingNs, behindNs, serverNs, busyNs }: ServiceWait,
): TranslatableText | null {
  const minNs = Math.max(1e6, (queuedNs + connectingNs + behindNs + serverNs + busyNs) * minShare);
  const parts = [
    ...(queuedNs >= minNs ? [translatableText('{0} queued in the library', { ns: queuedNs })] : []),
    ...(connectingNs >= minNs ? [translatableText('{0} opening a connection', { ns: connectingNs })] : []),
    ...(behindNs >= minNs ? [translatableText('{0} behind {1}', { ns: behindNs }, trace.strings[command.ahead])] : []),
  ];
  const atServer = serverNs > 0 ? [translatableText('{0} at the server', { ns: serverNs })] : [];
  const busy = busyNs >= minNs ? [translatableText('{0} while the thread was busy', { ns: busyNs })] : [];
  return parts.length + busy.length === 0 ? null : parts.concat(atServer, busy).reduce((a, b) => translatableText('{0}, {1}', a, b));
}

/** `Postgres UPDATE stock (2.9 s queued in the library, 3 ms at the server)` */
export function describeServiceWait(trace: Trace, service: ServiceWait): TranslatableText {
  const split = describeSplit(trace, service);
  return split === null ? translatableText('{0}', service.name) : translatableText('{0} ({1})', service.name, split);
}

export const adviceForConnecting: TranslatableText = translatableText(
  'Most of the time went into opening a connection: open it in advance, or keep idle connections open for longer.',
);

/** What to try if it takes too long. */
export function adviceFor({ queuedNs, connectingNs, behindNs, serverNs, busyNs }: ServiceWait): TranslatableText {
  if (connectingNs > Math.max(queuedNs, behindNs, serverNs, busyNs)) return adviceForConnecting;
  if (busyNs > queuedNs + behindNs + serverNs)
    return translatableText('The thread was too busy to read the response: split its work, or move it to a worker.');
  if (queuedNs > behindNs && queuedNs > serverNs)
    return translatableText(
      'Most of the time passed before the command was sent: hold connections for a shorter time, or enlarge the pool.',
    );
  return behindNs > serverNs ? translatableText('Send slow commands on a connection of their own.') : adviceForServer;
}

export const adviceForServer: TranslatableText = translatableText(
  'Check at the server what the command waits for, such as a lock or a missing index.',
);
