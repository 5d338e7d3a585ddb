// The timers that have grown in number, the handles that keep a process open, and the locks that are held.

import { taskCode, timerCodes } from '../../model/codes.ts';
import { type TextValue, translatableText } from '../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { nameOfSource, sourceLocation } from '../../model/trace/sourceLocation.ts';
import { capitalizedFunctionName } from '../findings/rule.ts';
import { labelOf } from '../handles/describeHandle.ts';
import { handlesOpenDuring, hasServerOfPackage } from '../handles/openHandles.ts';
import { isSimulatedServer } from '../simulation.ts';
import { nameOfTask } from '../waitGraph/describeWaits.ts';
import { locksOf } from '../waitGraph/lockUses.ts';
import { groupByLine, type Left, type Moment } from './left.ts';

/** A line that sets one timer for each of a few objects is normal. */
const minTimers = 5;
/** One line with more pending timers is unusual. Node.js warns of listeners above the same number. */
const maxUsualTimers = 10;

export function leftHandles(moment: Moment): readonly Left[] {
  const timers = leftTimers(moment);
  const lines = new Set(timers.map(({ location }) => `${location.file}:${location.line}`));
  return [...timers, ...keptOpen(moment).filter(({ location }) => !lines.has(`${location.file}:${location.line}`)), ...heldLocks(moment)];
}

/** O(tasks). */
function leftTimers({ trace, timeOf, hasThings, hasLaterThings, hasLasted }: Moment): readonly Left[] {
  const { tasks } = trace;
  const numberOf = (first: TaskIndex, count: number): TextValue =>
    hasThings(tasks.thread[first]) ? { count } : translatableText('At least {0}', { count });
  const bySource = new Map<SourceIndex, { readonly first: TaskIndex; count: number; lasting: number }>();
  for (let task = 0; task < tasks.count; task++) {
    if (!timerCodes.has(tasks.kind[task])) continue;
    const [thread, source] = [tasks.thread[task], tasks.source[task]];
    if (source === 0 || !hasLaterThings(thread)) continue;
    if (tasks.createdNs.at(task) > timeOf(thread) || tasks.settledNs.at(task) <= timeOf(thread)) continue;
    const alike = bySource.get(source) ?? bySource.set(source, { first: task, count: 0, lasting: 0 }).get(source)!;
    alike.count++;
    alike.lasting += Number(hasLasted(thread, tasks.createdNs.at(task)));
  }
  return [...bySource]
    .filter(([, { count }]) => count >= minTimers)
    .map(([source, { first, count, lasting }]) => ({
      kind: 'timers',
      count,
      message:
        tasks.kind[first] === taskCode.interval
          ? translatableText('{0} intervals from this line are running.', numberOf(first, count))
          : translatableText('{0} timeouts from this line are pending.', numberOf(first, count)),
      location: sourceLocation(trace, source)!,
      related: [],
      evidence: { kind: 'task', index: first },
      isUnusual: lasting > maxUsualTimers,
    }));
}

/** Nothing keeps a thread open that has exited. A simulated server is meant to stay up, and so is the server of a framework. */
function keptOpen({ trace, timeOf, hasThings, atNs }: Moment): readonly Left[] {
  const open = trace.threads.flatMap(({ exitCode }, thread) => {
    const isKeptOpen = (exitCode === null && !isSimulatedServer(trace, thread)) || atNs !== Number.POSITIVE_INFINITY;
    if (!hasThings(thread) || !isKeptOpen || hasServerOfPackage(trace, thread, timeOf(thread))) return [];
    return handlesOpenDuring(trace, thread, timeOf(thread), timeOf(thread));
  });
  return groupByLine(open, ({ location }) => location).map(([location, { 0: first, length: count }]) => ({
    kind: 'handle',
    count,
    message: translatableText('The process is kept open by {0}.', labelOf(trace, first)),
    location,
    related:
      first.caller === null || first.caller.line === location.line
        ? []
        : [{ location: first.caller, message: translatableText('Called from here') }],
    evidence: null,
    isUnusual: false,
    ...(first.kind === 'server' && { isServer: true }),
  }));
}

function heldLocks({ trace, timeOf, hasThings, hasLasted }: Moment): readonly Left[] {
  const held = locksOf(trace).flatMap(({ uses }) =>
    uses.filter(({ kind, holder, grantedNs, releasedNs }) => {
      const thread = trace.tasks.thread[holder];
      return kind !== 'internal' && holder >= 0 && hasThings(thread) && grantedNs <= timeOf(thread) && timeOf(thread) < releasedNs;
    }),
  );
  return groupByLine(held, ({ source }) => sourceLocation(trace, source)).map(([location, { 0: first, length: count }]) => {
    const { holder, source, grantedNs } = first;
    const thread = trace.tasks.thread[holder];
    const values = [capitalizedFunctionName(nameOfTask(trace, holder)), nameOfSource(trace, source), { ns: timeOf(thread) - grantedNs }];
    const hasEnded = trace.tasks.settledNs.at(holder) <= timeOf(thread);
    return {
      kind: 'lock',
      count,
      message: hasEnded
        ? translatableText('{0} has ended, but the resource that it acquired with {1} has not been released for {2}.', ...values)
        : translatableText('{0} has held the resource from {1} for {2}.', ...values),
      location,
      related: [],
      evidence: { kind: 'task', index: holder },
      isUnusual: hasEnded && hasLasted(thread, grantedNs),
    };
  });
}
