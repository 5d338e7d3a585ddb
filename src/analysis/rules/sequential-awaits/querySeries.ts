// Finds the commands of one shape that a request or job has sent one after another, whichever code has sent them.

import { servedCodes } from '../../../model/codes.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { SpanIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { unionWithin } from '../../../model/trace/unionWithin.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { timeByState } from '../../account/threadStates.ts';
import { endOfActivity } from '../../activities/endOfActivity.ts';
import { commandOfSpan, endedAt, nameOf, sentAt, threadOf } from '../../attribution/commandFacts.ts';
import { timeOfRepeats } from '../../attribution/repeats.ts';
import { type StartedSpan, startedSpansOf } from '../../attribution/startedSpans.ts';
import { lineOfCommand, withSender } from '../../databases/describeCommands.ts';
import { findingId } from '../../findings/finding.ts';
import type { Found } from '../../findings/rule.ts';
import { howToCombine, isCombinable, readsPages, waitsForCommand } from './queries.ts';
import { thresholds } from './thresholds.ts';

interface Series {
  readonly activity: SpanIndex;
  readonly commands: readonly Command[];
  readonly ns: Nanoseconds;
}

/**
 * For each route and command, the series that takes longest. O(commands × log).
 * @param reported - the waits of the user's loops that have findings of their own
 */
export function findQuerySeries(trace: Trace, reported: ReadonlySet<WaitIndex>): readonly Found[] {
  const isNew = (command: Command): boolean => !waitsForCommand(trace, command).some((wait) => reported.has(wait));
  const served = [...startedSpansOf(trace)].filter(([activity]) => servedCodes.has(trace.spans.kind[activity]));
  const all = served.flatMap(([activity, starts]) => seriesOf(trace, activity, starts)).filter(({ commands }) => commands.every(isNew));
  const longestFirst = all.toSorted((a, b) => b.ns - a.ns);
  return Array.from(
    Map.groupBy(longestFirst, (series) => idOf(trace, series)),
    ([id, alike]) => describe(trace, id, alike),
  );
}

function seriesOf(trace: Trace, activity: SpanIndex, starts: readonly StartedSpan[]): readonly Series[] {
  if (starts.length < thresholds.minQueries.value) return [];
  const endNs = endOfActivity(trace, activity);
  const own = starts.flatMap(({ span }) => commandOfSpan(trace).get(span) ?? []);
  const awaited = own.filter((command) => isCombinable(command) && endedAt(trace, command) <= endNs);
  const byShape = Map.groupBy(awaited, (command) => command.content?.shape || nameOf(trace, command));
  return [...byShape.values()]
    .map((alike) => longestSequence(trace, alike))
    .filter((commands) => commands.length >= thresholds.minQueries.value && !readsPages(commands) && !isPolling(trace, commands, starts))
    .map((commands) => ({
      activity,
      commands,
      ns: timeOfRepeats(
        trace,
        commands.map(({ span }) => span),
      ).ns,
    }));
}

/** The most commands in a row of which each was sent after all earlier ones were answered. */
function longestSequence(trace: Trace, commands: readonly Command[]): readonly Command[] {
  let longest: readonly Command[] = [];
  let sequence: Command[] = [];
  let answeredNs = 0;
  for (const command of commands.toSorted((a, b) => sentAt(trace, a) - sentAt(trace, b))) {
    if (sentAt(trace, command) < answeredNs) sequence = [];
    if (sequence.push(command) > longest.length) longest = sequence;
    answeredNs = Math.max(answeredNs, endedAt(trace, command));
  }
  return longest;
}

/** Whether the thread was mostly idle during the series, although the activity had no command or call open. */
function isPolling(trace: Trace, commands: readonly Command[], starts: readonly StartedSpan[]): boolean {
  const whole = { fromNs: sentAt(trace, commands[0]), toNs: endedAt(trace, commands.at(-1)!) };
  const ranges = starts.map(({ span }) => ({ fromNs: trace.spans.startNs.at(span), toNs: endOfActivity(trace, span) }));
  const open = unionWithin(ranges, whole);
  const thread = threadOf(trace, commands[0]);
  const pausedNs = open.slice(1).reduce((sum, { fromNs }, at) => sum + timeByState(trace, thread, open[at].toNs, fromNs).idle, 0);
  return pausedNs >= (whole.toNs - whole.fromNs) * (1 - thresholds.minWaitedShare.value);
}

function idOf(trace: Trace, { activity, commands }: Series): string {
  return findingId('querySeries', null, `${trace.strings[trace.spans.name[activity]]} ${nameOf(trace, commands[0])}`);
}

function describe(trace: Trace, id: string, alike: readonly Series[]): Found {
  const [{ activity, commands, ns }] = alike;
  const [first] = commands;
  const name = trace.strings[trace.spans.name[activity]];
  // The stacks of some commands are not read.
  const placed = commands.find((command) => lineOfCommand(trace, command) !== null) ?? first;
  const values = [name, nameOf(trace, first), { count: commands.length }, { ns }];
  const message = translatableText('{0} sends {1} {2} times, one after another, which takes {3}.', ...values);
  return {
    id,
    severity: 'information',
    name,
    location: lineOfCommand(trace, placed),
    count: new Set(alike.map((series) => series.activity)).size,
    message: withSender(trace, message, placed),
    suggestion: howToCombine(first),
    evidence: [activity, ...commands.map(({ span }) => span)].map((index) => ({ kind: 'span', index })),
    related: [],
  };
}
