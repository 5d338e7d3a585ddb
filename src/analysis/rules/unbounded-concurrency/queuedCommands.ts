// Finds the code that has filled the queue of a database pool.

import { entryOf } from '../../../model/entryOf.ts';
import type { AnyService } from '../../../model/kinds/serviceKinds.ts';
import { translatableText } from '../../../model/texts/translatableText.ts';
import type { SourceIndex, TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { runOf } from '../../../model/trace/runs.ts';
import { aggregateOfWait } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { callsOf } from '../../attribution/commandCalls.ts';
import { sentAt } from '../../attribution/commandFacts.ts';
import { endingTimer, endOfWait } from '../../attribution/libraryWaits.ts';
import { capitalizedFunctionName, type Found } from '../../findings/rule.ts';
import { foundAt } from '../../waitGraph/describeWaits.ts';
import { thresholds } from './thresholds.ts';

interface CommandQueue {
  readonly service: AnyService;
  /** One for each call. A wait for several calls at once is repeated. */
  readonly waits: readonly WaitIndex[];
  /** Those that wait, without repetitions. */
  readonly tasks: readonly TaskIndex[];
  readonly longestNs: Nanoseconds;
  readonly timeouts: number;
}

interface QueuedCall {
  readonly wait: WaitIndex;
  readonly fromNs: Nanoseconds;
  readonly toNs: Nanoseconds;
}

type FindStart = (trace: Trace, calls: readonly TaskIndex[]) => { readonly starter: TaskIndex; readonly source: SourceIndex } | null;

/** `findStart`: the line that has started most of the calls. */
export function findQueuedCommands(trace: Trace, findStart: FindStart): readonly Found[] {
  return findCommandQueues(trace).flatMap(({ service, waits, tasks, longestNs, timeouts }): Found[] => {
    if (waits.length < thresholds.excessiveQueue.value && timeouts < thresholds.minFailed.value) return [];
    const isOneWait = tasks.length === 1 && trace.waits.source[waits[0]] !== 0;
    const start = isOneWait ? { starter: tasks[0], source: trace.waits.source[waits[0]] } : findStart(trace, tasks);
    if (start === null) return [];
    const found = foundAt(trace, 'unboundedConcurrency', start.starter, start.source);
    const harm =
      timeouts >= thresholds.minFailed.value
        ? translatableText('{0} of them failed', { count: timeouts })
        : translatableText('they took up to {0}', { ns: longestNs });
    const values = [capitalizedFunctionName(found.name), { count: waits.length }, service, harm];
    return [
      {
        ...found,
        severity: timeouts >= thresholds.minFailed.value || longestNs >= thresholds.longQueueNs.value ? 'warning' : 'information',
        count: 1,
        message: translatableText('{0} started so many calls that {1} were queued for the connections to {2}, and {3}.', ...values),
        suggestion: translatableText('Start only as many calls as the pool has connections, or combine them into a few statements.'),
        evidence: [{ kind: 'wait', index: waits[0] }],
        explains: tasks.map((index) => ({ kind: 'task', index })),
        related: [],
      },
    ];
  });
}

/** One for each thread and service. A client of Redis has no pool, and sends all at once. O(waits + calls log calls). */
function findCommandQueues(trace: Trace): readonly CommandQueue[] {
  if (trace.commands === undefined) return [];
  const { waits, tasks, spans } = trace;
  const { byWait } = callsOf(trace);
  const serviceAt = new Map(Array.from(byWait, ([wait, [{ service }]]) => [waits.source[wait], service]));
  const queues = new Map<string, { readonly service: AnyService; readonly calls: QueuedCall[] }>();
  for (let wait = 0; wait < waits.count; wait++) {
    const own = byWait.get(wait);
    const service = own?.[0].service ?? (waits.source[wait] === 0 ? undefined : serviceAt.get(waits.source[wait]));
    if (service === undefined || service === 'Redis') continue;
    const { calls } = entryOf(queues, `${tasks.thread[waits.task[wait]]} ${service}`, () => ({ service, calls: [] }));
    const fromNs = waits.startNs.at(wait);
    if (own === undefined) calls.push({ wait, fromNs, toNs: Math.min(endOfWait(trace, wait), endOfRun(trace, wait)) });
    // A single call sends its commands one after another, so only its first one was queued. Some clients queue at the server instead.
    for (const command of own === undefined ? [] : aggregateOfWait(trace, wait) >= 0 ? own : own.slice(0, 1))
      calls.push({ wait, fromNs, toNs: Math.min(sentAt(trace, command) + command.behindNs, spans.endNs.at(command.span) || Infinity) });
  }
  return [...queues.values()].flatMap(({ service, calls }) =>
    calls.length < thresholds.minOperations.value ? [] : describePeak(trace, service, calls),
  );
}

function endOfRun(trace: Trace, wait: WaitIndex): Nanoseconds {
  return runOf(trace, trace.tasks.thread[trace.waits.task[wait]]).durationNs;
}

function describePeak(trace: Trace, service: AnyService, calls: readonly QueuedCall[]): CommandQueue[] {
  const starts = Float64Array.from(calls, ({ fromNs }) => fromNs).sort();
  const ends = Float64Array.from(calls, ({ fromNs, toNs }) => Math.max(fromNs, toNs)).sort();
  let [most, atNs, ended] = [0, 0, 0];
  for (const [at, startNs] of starts.entries()) {
    while (ends[ended] <= startNs) ended++;
    if (at + 1 - ended > most) [most, atNs] = [at + 1 - ended, startNs];
  }
  if (most < thresholds.minOperations.value) return [];
  const queued = calls.filter(({ fromNs, toNs }) => fromNs <= atNs && atNs < toNs);
  const waits = queued.map(({ wait }) => wait);
  const unique = [...new Set(waits)];
  return [
    {
      service,
      waits,
      tasks: unique.map((wait) => trace.waits.task[wait]),
      longestNs: queued.reduce((longest, { wait, fromNs, toNs }) => Math.max(longest, Math.min(toNs, endOfRun(trace, wait)) - fromNs), 0),
      timeouts: unique.filter((wait) => endingTimer(trace, wait) >= 0).length,
    },
  ];
}
