// Finds loops that send one query for each item: the N+1 problem, from the commands that a service has really got.

import { servedCodes } from '../../../model/codes.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { SpanIndex, TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callsOf, sourceOfCommand } from '../../attribution/commandCalls.ts';
import { commandsOf, nameOf, sentAt } from '../../attribution/commandFacts.ts';
import { ownerOf } from '../../attribution/owners.ts';
import { type Evidence, relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { foundAt, nameOfTask } from '../../waitGraph/describeWaits.ts';
import { howToCombine, isCombinable, readsPages, waitsForCommand } from './queries.ts';
import { thresholds } from './thresholds.ts';

interface AwaitedQuery {
  /** Of the function with the loop. */
  readonly wait: WaitIndex;
  readonly command: Command;
}

/** For each line, the longest series. O(commands × callers). */
export function findRepeatedQueries(trace: Trace): readonly Found[] {
  if (trace.commands === undefined) return [];
  const series = [...stepsByTask(trace)].flatMap(([task, all]) =>
    all.length < thresholds.minQueries.value
      ? []
      : [...Map.groupBy(all, ({ wait, command }) => `${trace.waits.source[wait]} ${nameOf(trace, command)}`).values()]
          .map((steps) => steps.filter(({ wait }, at) => wait !== steps[at - 1]?.wait))
          .filter((steps) => steps.length >= thresholds.minQueries.value && isWorthCombining(trace, task, steps, all)),
  );
  return [...Map.groupBy(series, ([{ wait }]) => trace.waits.source[wait]).values()].map((alike) =>
    describe(
      trace,
      alike.reduce((a, b) => (b.length > a.length ? b : a)),
      alike,
    ),
  );
}

/** The commands that each function has waited for, directly or in the functions that it has called. */
function stepsByTask(trace: Trace): ReadonlyMap<TaskIndex, readonly AwaitedQuery[]> {
  const steps = new Map<TaskIndex, AwaitedQuery[]>();
  for (const command of commandsOf(trace).filter(isCombinable))
    for (const wait of waitsForCommand(trace, command)) entryOf(steps, trace.waits.task[wait], () => []).push({ wait, command });
  for (const own of steps.values()) own.sort((a, b) => a.wait - b.wait);
  return steps;
}

/** In a request, or for each row of an earlier result. Other loops can be a migration, a consumer or a benchmark. */
function isWorthCombining(trace: Trace, task: TaskIndex, steps: readonly AwaitedQuery[], all: readonly AwaitedQuery[]): boolean {
  const { waits, spans } = trace;
  const [first, last] = [steps[0].wait, steps.at(-1)!.wait];
  const isPerRow = all.some(({ wait, command }) => wait < first && command.rows === steps.length);
  if (waits.source[first] === 0 || !(isPerRow || requestOf(trace, steps) >= 0)) return false;
  const inLoop = new Set(all.slice(countBefore(all.length, (at) => all[at].wait < first)).map(({ wait }) => wait));
  const others = waitsOf(trace, task).filter((wait) => wait > first && wait < last && !inLoop.has(wait));
  const pausedNs = others.reduce((sum, wait) => sum + waits.endNs.at(wait) - waits.startNs.at(wait), 0);
  const isPaged = !isPerRow && readsPages(steps.map(({ command }) => command));
  return (
    !isPaged &&
    pausedNs < (spans.endNs.at(steps.at(-1)!.command.span) - sentAt(trace, steps[0].command)) * (1 - thresholds.minWaitedShare.value)
  );
}

/** The request or job that has lasted until the end of a loop; −1 if there is none. */
function requestOf(trace: Trace, steps: readonly AwaitedQuery[]): SpanIndex {
  const { waits, spans } = trace;
  const { wait } = steps.at(-1)!;
  const span = ownerOf(trace, waits.task[wait])?.span ?? -1;
  return servedCodes.has(spans.kind[span]) && spans.endNs.at(span) >= waits.endNs.at(wait) ? span : -1;
}

function describe(trace: Trace, steps: readonly AwaitedQuery[], alike: readonly (readonly AwaitedQuery[])[]): Found {
  const { waits } = trace;
  const [{ wait, command }] = steps;
  const found = foundAt(trace, 'sequentialAwaits', waits.task[wait], waits.source[wait]);
  const ns = steps.reduce((sum, step) => sum + waits.endNs.at(step.wait) - waits.startNs.at(step.wait), 0);
  const inner = sourceOfCommand(trace, command);
  const sender = capitalizedFunctionName(nameOfTask(trace, callsOf(trace).byCommand.get(command)!.task));
  const request = requestOf(trace, steps);
  const values = [capitalizedFunctionName(found.name), nameOf(trace, command), { count: steps.length }, { ns }];
  return {
    ...found,
    severity: 'information',
    count: new Set(alike.map(([first]) => waits.task[first.wait])).size,
    message:
      request < 0
        ? translatableText('{0} sends {1} {2} times in a row, once in each round of its loop, which takes {3}.', ...values)
        : translatableText(
            '{0} sends {1} {2} times in a row, once in each round of its loop, which takes {3} of {4}.',
            ...values,
            trace.strings[trace.spans.name[request]],
          ),
    suggestion: howToCombine(command),
    evidence: steps.map((step) => ({ kind: 'wait', index: step.wait })),
    explains: alike.flat().map((step): Evidence => ({ kind: 'wait', index: step.wait })),
    related:
      inner === waits.source[wait] ? [] : relatedAt(trace, inner, translatableText('{0} sent {1} here', sender, nameOf(trace, command))),
  };
}
