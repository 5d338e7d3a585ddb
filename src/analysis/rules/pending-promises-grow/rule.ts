// The rule `pending-promises-grow`: lines that keep creating promises faster than these settle.

import { siteKinds } from '../../../model/facts/sites.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { Backlog } from '../../../model/trace/promiseFacts.ts';
import { factsAt, nameOfSource, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { limited } from '../../cutSearches.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { count, duration, type Thresholds } from '../../findings/threshold.ts';

const thresholds: Thresholds<'minGrowthNs' | 'minSlowdown'> = {
  minGrowthNs: duration(
    300e6,
    'If the promises settle eventually, the number of pending ones must keep growing for at least this long. A shorter growth is only a burst.',
  ),
  minSlowdown: count(
    10,
    'If the promises settle eventually, the slowest must take this many times as long as the first, which shows that they wait in a queue.',
  ),
};

const maxBacklogs = 50;

export const pendingPromisesGrow: Rule = {
  name: 'pending-promises-grow',
  question: 'Which pending promises pile up?',
  help: [
    'The number of pending promises from one line kept growing. Each of them holds its callbacks and their variables in memory. Typical causes are requests that never get a reply, a producer that is faster than its consumer, and `Promise.race` with a long-lived promise, which keeps the result of every race.',
    'Settle each promise on every path, for example after a timeout. Let a producer wait while its queue is full. Instead of racing against a long-lived promise, add an abort listener and remove it afterwards.',
    'The rule needs at least 200 pending promises, level `full` and a recording without gaps. It is silent for a batch that is created in one go, for promises that wait for a timer, and for those that have lost a race. It can’t see whether a pending promise was garbage collected.',
  ].join('\n\n'),
  severity: 'warning',
  thresholds,
  suggestion: translatableText('Settle each promise, also if no reply arrives, or let the producer wait for the consumer.'),
  find(trace) {
    const all = trace.promises.backlogs.filter((each) => isGrowing(each) && (isRace(trace, each) || fallsBehind(each)));
    const growing = limited(trace, all, maxBacklogs, 'lines with pending promises').slice();
    const groups: Backlog[][] = [];
    // The sort is stable, and later sites are further inside.
    for (const backlog of growing.reverse().sort((a, b) => rankOf(trace, a) - rankOf(trace, b))) {
      const group = groups.find(([first]) => growTogether(trace, first, backlog));
      if (group !== undefined) group.push(backlog);
      else if (!isOneBatch(trace, backlog)) groups.push([backlog]);
    }
    return groups.map((group) => findingOf(trace, group)).sort((a, b) => b.count - a.count);
  },
};

function isGrowing({ pending }: Backlog): boolean {
  const rises = pending.filter((count, at) => count > (pending[at - 1] ?? 0)).length;
  return rises * 2 > pending.length && pending.at(-1)! >= Math.max(1.2 * pending[2], 0.9 * Math.max(...pending));
}

function fallsBehind({ startNs, endNs, firstLifetimeNs, longestLifetimeNs }: Backlog): boolean {
  return (
    Number.isNaN(firstLifetimeNs) ||
    (endNs - startNs >= thresholds.minGrowthNs.value && longestLifetimeNs >= thresholds.minSlowdown.value * firstLifetimeNs)
  );
}

/** Whether the promises were created in a few runs of synchronous code. */
function isOneBatch({ slices, tasks }: Trace, { startNs, endNs, task, pending }: Backlog): boolean {
  const parts = new Set<number>();
  for (let slice = 0; slice < slices.count; slice++) {
    if (slices.depth[slice] !== 0 || tasks.thread[slices.task[slice]] !== tasks.thread[task]) continue;
    const share = (slices.startNs.at(slice) - startNs) / (endNs - startNs);
    if (share > 0 && share < 1 && parts.add(Math.floor(share * pending.length)).size * 2 > pending.length) return false;
  }
  return true;
}

/** Functions and reactions wait for the promise that is the cause. */
function rankOf(trace: Trace, backlog: Backlog): number {
  if (factsAt(trace, backlog.source).builtin === 'Promise') return 0;
  return siteKinds[trace.sources.kind[backlog.source]] === 'call' ? 1 : 2;
}

function growTogether({ tasks }: Trace, a: Backlog, b: Backlog): boolean {
  return tasks.thread[a.task] === tasks.thread[b.task] && Math.abs(a.pending.at(-1)! / b.pending.at(-1)! - 1) < 0.2;
}

function findingOf(trace: Trace, group: readonly Backlog[]): Found {
  const [backlog, ...others] = group;
  const name = nameOfSource(trace, backlog.source);
  const location = sourceLocation(trace, backlog.source);
  const related = others.flatMap(({ source }) => relatedAt(trace, source, translatableText('Promises pile up here too')));
  return {
    id: findingId('pendingPromisesGrow', location, name),
    severity: 'warning',
    name,
    location,
    count: backlog.pending.at(-1)!,
    message: messageOf(trace, backlog),
    suggestion: isRace(trace, backlog)
      ? translatableText('Use a new promise for each race, or an abort listener that you remove afterwards.')
      : pendingPromisesGrow.suggestion,
    evidence: group.map(({ task }) => ({ kind: 'task', index: task })),
    related: related.concat(
      relatedAt(
        trace,
        group.find(({ ignoredAt }) => ignoredAt !== 0)?.ignoredAt ?? 0,
        translatableText('The producer does not wait for them here'),
      ),
    ),
  };
}

function isRace(trace: Trace, { source }: Backlog): boolean {
  const { builtin } = factsAt(trace, source);
  return builtin === 'race' || builtin === 'any';
}

function messageOf(trace: Trace, backlog: Backlog): TranslatableText {
  const [{ pending, startNs, endNs }, name] = [backlog, nameOfSource(trace, backlog.source)];
  const count = { count: pending.at(-1)! };
  if (isRace(trace, backlog))
    return translatableText('{0} leaks memory: {1} calls left a handler on a promise that stayed pending.', name, count);
  const creator = name === 'Promise' ? 'new Promise' : name;
  return translatableText('Promises from {0} are created faster than they settle: {1} were pending after {2}.', creator, count, {
    ns: endNs - startNs,
  });
}
