// The rule `behind-blocking-command`: a command that Redis can't read, because an earlier one blocks their connection.

import { translatableText } from '../../../model/texts/translatableText.ts';
import { type Command, minBlockedNs } from '../../../model/trace/commands.ts';
import { runOf } from '../../../model/trace/runs.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { wasIdle } from '../../account/wasIdle.ts';
import { callsOf, sourceOfCommand } from '../../attribution/commandCalls.ts';
import { connectionsOf, endedAt, nameOf, sentAt, threadOf } from '../../attribution/commandFacts.ts';
import { relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { duration, type Thresholds } from '../../findings/threshold.ts';
import { explainedBy } from '../../services/describeVictims.ts';
import { mayBeServedByOwnThread } from '../../services/ownServers.ts';
import { reachesEnd, seenUntil } from '../../traceEnd.ts';
import { foundAt, mergeAlike, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';
import { isOverdue } from '../../waitGraph/overdue.ts';

const thresholds: Thresholds<'minDelayNs'> = {
  minDelayNs: duration(
    minBlockedNs,
    'The rule reports a command that waited at least this long behind a blocking command. Shorter delays happen on any shared connection.',
  ),
};

export const behindBlockingCommand: Rule = {
  name: 'behind-blocking-command',
  question: 'Which commands wait behind a blocking one?',
  help: [
    'Redis replies to the commands of a connection in order. While one such as `BLPOP`, `BZPOPMIN` or `XREAD BLOCK` waits for data, it reads no further command from that connection. If the command behind it is the one that would supply the data, both wait forever.',
    'Give each blocking command a connection of its own, for example with `duplicate()`.',
    `The rule works [with any client](docs/guides/slow.md#databases-and-http-calls). It warns about a delay from ${thresholds.minDelayNs.text} on, and reports an error if the command has had no response for a second at the end.`,
    'A reply can also be delayed by a busy thread. So the delay ends at the last time at which the thread certainly polled its sockets and found no reply. On a busy thread, that understates it by a few turns of the event loop, plus up to about 30 ms at level `full` or 200 ms at `watch`. If the thread was idle at first and then became busy, `watch` can miss up to an eighth of the delay instead.',
    'The rule is silent for `QUIT`, for a pipeline that contains both commands, and for the commands that a client sends by itself. It also does not warn if the server runs on the same thread, as a mock does, and that thread was busy for most of the delay: the trace cannot tell whether such a server was blocked or had no time to reply.',
  ].join('\n\n'),
  severity: 'error',
  thresholds,
  causes: 'hang',
  suggestion: translatableText('Send the blocking command on a connection of its own, for example from duplicate().'),
  find(trace) {
    const found = connectionsOf(trace).flatMap((commands) =>
      commands.flatMap((command, at) => (command.role === 'blocking' ? findDelayed(trace, command, commands, at) : [])),
    );
    return mergeAlike(found.sort((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error')));
  },
};

/** Only for the oldest command of the connection. O(commands behind it). */
function findDelayed(trace: Trace, blocking: Command, commands: readonly Command[], at: number): readonly Found[] {
  if (blocking.behindNs === Number.POSITIVE_INFINITY || blocking.polledNs === 0) return [];
  const { byCommand } = callsOf(trace);
  const [thread, own] = [threadOf(trace, blocking), byCommand.get(blocking)];
  const blocksFrom = (command: Command): Nanoseconds => Math.max(sentAt(trace, command), sentAt(trace, blocking) + blocking.behindNs);
  const delayed: Command[] = [];
  for (let next = at + 1; next < commands.length && blocking.polledNs - blocksFrom(commands[next]) >= minBlockedNs; next++) {
    const [command, call] = [commands[next], byCommand.get(commands[next])];
    const isPipelined = call !== undefined && call.task === own?.task && call.wait === own.wait;
    const isUsers = (call?.wait ?? -1) >= 0 || command.role === 'read' || command.role === 'write';
    if (isUsers && !isPipelined && command.role !== 'close') delayed.push(command);
  }
  if (delayed.length === 0) return [];
  const isStuck = endedAt(trace, blocking) === Number.POSITIVE_INFINITY;
  if (isStuck && !(reachesEnd(trace, thread) && isOverdue(trace, thread, sentAt(trace, delayed[0])))) return [];
  const isOwn = !isStuck && mayBeServedByOwnThread(trace, blocking);
  if (isOwn && !wasIdle(trace, thread, blocksFrom(delayed[0]), blocking.polledNs)) return [];
  const untilNs = isStuck ? seenUntil(trace, thread) || runOf(trace, thread).durationNs : blocking.polledNs;
  return [describe(trace, blocking, delayed, isStuck, untilNs - blocksFrom(delayed[0]))];
}

function describe(trace: Trace, blocking: Command, delayed: readonly Command[], isStuck: boolean, ns: Nanoseconds): Found {
  const { byCommand } = callsOf(trace);
  const [first] = delayed;
  const placed = sourceOfCommand(trace, blocking) === 0 ? first : blocking;
  const sourceOfFirst = sourceOfCommand(trace, first);
  const what =
    sourceOfFirst === 0 ? nameOf(trace, first) : translatableText('{0} at {1}', nameOf(trace, first), placeOf(trace, sourceOfFirst));
  const values = [what, nameOf(trace, blocking), { ns }];
  const waits = [blocking, ...delayed].map((command) => byCommand.get(command)?.wait ?? -1).filter((wait) => wait >= 0);
  return {
    ...foundAt(trace, 'behindBlockingCommand', byCommand.get(placed)?.task ?? -1, sourceOfCommand(trace, placed)),
    severity: isStuck ? 'error' : 'warning',
    count: delayed.length,
    message: isStuck
      ? translatableText('{0} has had no response for {2}: it was sent behind {1}, which blocks their connection.', ...values)
      : translatableText('{0} waited {2} behind {1}, which blocked their connection.', ...values),
    evidence: [blocking, ...delayed].map(({ span }) => ({ kind: 'span', index: span })),
    explains: explainedBy(trace, waits),
    related: [...Map.groupBy(delayed, (command) => sourceOfCommand(trace, command))].flatMap(([source, [command]]) => {
      const name = capitalizedFunctionName(nameOfTask(trace, byCommand.get(command)?.task ?? -1));
      return relatedAt(trace, source, translatableText('{0} sent {1} here', name, nameOf(trace, command)));
    }),
  };
}
