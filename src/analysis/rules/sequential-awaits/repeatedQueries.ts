// Finds loops that send one query for each item: the N+1 problem, from the commands that a service has really got.

import { servedCodes } from '../../../model/codes.ts';
import { countBefore } from '../../../model/columns/binarySearch.ts';
import { entryOf } from '../../../model/entryOf.ts';
import type { AnyService } from '../../../model/kinds/serviceKinds.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import { type Command, isSynchronous } from '../../../model/trace/commands.ts';
import type { TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { waitAt, waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { callsOf, sourceOfCommand } from '../../attribution/commandCalls.ts';
import { endedAt, nameOf, sentAt } from '../../attribution/commandFacts.ts';
import { ownerOf } from '../../attribution/owners.ts';
import { type Evidence, relatedAt } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { foundAt, nameOfTask } from '../../waitGraph/describeWaits.ts';
import { thresholds } from './thresholds.ts';

interface AwaitedQuery {
  /** Of the function with the loop. */
  readonly wait: WaitIndex;
  readonly command: Command;
}

const maxCallers = 6;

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
  const { tasks, waits } = trace;
  const steps = new Map<TaskIndex, AwaitedQuery[]>();
  for (const [command, call] of callsOf(trace).byCommand) {
    if (!command.isAnswered || isSynchronous(command) || (command.role !== 'read' && command.role !== 'write')) continue;
    for (let { wait } = call, step = 0; wait >= 0 && step < maxCallers; step++) {
      const task = waits.task[wait];
      entryOf(steps, task, () => []).push({ wait, command });
      const outer = tasks.parent[task] < 0 ? -1 : waitAt(trace, tasks.parent[task], endedAt(trace, command));
      wait = outer >= 0 && waits.awaited[outer] === task ? outer : -1;
    }
  }
  for (const own of steps.values()) own.sort((a, b) => a.wait - b.wait);
  return steps;
}

/** In a request, or for each row of an earlier result. Other loops can be a migration, a consumer or a benchmark. */
function isWorthCombining(trace: Trace, task: TaskIndex, steps: readonly AwaitedQuery[], all: readonly AwaitedQuery[]): boolean {
  const { waits, spans } = trace;
  const [first, last] = [steps[0].wait, steps.at(-1)!.wait];
  const isPerRow = all.some(({ wait, command }) => wait < first && command.rows === steps.length);
  if (waits.source[first] === 0 || !(isPerRow || isInRequest(trace, task, waits.endNs.at(last)))) return false;
  const inLoop = new Set(all.slice(countBefore(all.length, (at) => all[at].wait < first)).map(({ wait }) => wait));
  const others = waitsOf(trace, task).filter((wait) => wait > first && wait < last && !inLoop.has(wait));
  const pausedNs = others.reduce((sum, wait) => sum + waits.endNs.at(wait) - waits.startNs.at(wait), 0);
  // Pages have about the same number of rows, and each depends on the one before.
  const isPaged = !isPerRow && steps.slice(1, -1).every(({ command }) => command.rows > 1 && command.rows === steps[0].command.rows);
  return (
    !isPaged &&
    pausedNs < (spans.endNs.at(steps.at(-1)!.command.span) - sentAt(trace, steps[0].command)) * (1 - thresholds.minWaitedShare.value)
  );
}

function isInRequest(trace: Trace, task: TaskIndex, untilNs: number): boolean {
  const span = ownerOf(trace, task)?.span ?? -1;
  return servedCodes.has(trace.spans.kind[span]) && trace.spans.endNs.at(span) >= untilNs;
}

const singleQuery = translatableText('Read all rows with one query, such as a join or a list of ids.');
const singleReads: Readonly<Record<AnyService, TranslatableText>> = {
  Postgres: singleQuery,
  MySQL: singleQuery,
  SQLite: singleQuery,
  MongoDB: translatableText('Read all documents with one command, such as a find with $in.'),
  Redis: translatableText('Read all keys with one command such as MGET, or in one pipeline.'),
};

function describe(trace: Trace, steps: readonly AwaitedQuery[], alike: readonly (readonly AwaitedQuery[])[]): Found {
  const { waits } = trace;
  const [{ wait, command }] = steps;
  const found = foundAt(trace, 'sequentialAwaits', waits.task[wait], waits.source[wait]);
  const ns = steps.reduce((sum, step) => sum + waits.endNs.at(step.wait) - waits.startNs.at(step.wait), 0);
  const inner = sourceOfCommand(trace, command);
  const sender = capitalizedFunctionName(nameOfTask(trace, callsOf(trace).byCommand.get(command)!.task));
  return {
    ...found,
    severity: 'information',
    count: new Set(alike.map(([first]) => waits.task[first.wait])).size,
    message: translatableText(
      '{0} sends {1} {2} times in a row, once in each round of its loop, which takes {3}.',
      capitalizedFunctionName(found.name),
      nameOf(trace, command),
      { count: steps.length },
      { ns },
    ),
    suggestion:
      command.role === 'read' ? singleReads[command.service] : translatableText('Write all items with one command, or in one batch.'),
    evidence: steps.map((step) => ({ kind: 'wait', index: step.wait })),
    explains: alike.flat().map((step): Evidence => ({ kind: 'wait', index: step.wait })),
    related:
      inner === waits.source[wait] ? [] : relatedAt(trace, inner, translatableText('{0} sent {1} here', sender, nameOf(trace, command))),
  };
}
