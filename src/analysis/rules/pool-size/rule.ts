// The rule `pool-size`: requests that waited for a thread of the libuv pool, and far more busy workers than CPUs.

import { translatableText } from '../../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import { programThreadOf, runLengthOf, runOf, runStartOf } from '../../../model/trace/runs.ts';
import { resourceOf } from '../../../model/trace/taskHistory.ts';
import { eventAt } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { processorsOf } from '../../account/cpuShortage.ts';
import { occupantsDuring, type PoolQueue, type PoolRequest, poolQueuesOf } from '../../account/poolQueue.ts';
import { wasIdle } from '../../account/wasIdle.ts';
import { nearestUserCode, type UserCode } from '../../blocks/nearestUserCode.ts';
import { findingId } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { findSeries, integralOf, sumSeries, timeGridFor } from '../../time/counterTimes.ts';
import { thresholds } from './thresholds.ts';

export const poolSize: Rule = {
  name: 'pool-size',
  question: 'Is a thread pool too small or too large?',
  help: `File operations, \`dns.lookup\` and asynchronous \`crypto\` functions share the libuv thread pool, which has 4 threads by default. When slow requests occupy all of them, even a quick one has to wait. The finding is at the code that occupied the pool. Run fewer of these requests concurrently, or set \`UV_THREADPOOL_SIZE\` before Node.js starts.

The rule also reports ${thresholds.minWorkersPerCpu.text} or more busy worker threads per CPU. They finish no sooner than one per CPU, and they take memory and slow down the main thread.

It ignores queues of quick requests, and computations that only wait for each other while the pool has a thread for every CPU. It can't see when \`zlib\` or native addons use the pool, or requests that never finished. Workers are checked only where threads are sampled, which is on Linux.`,
  severity: 'information',
  isAboutTime: true,
  thresholds,
  needs: 'level full',
  suggestion: translatableText('Run fewer of these requests concurrently, or increase UV_THREADPOOL_SIZE.'),
  find: (trace) => [
    ...poolQueuesOf(trace, thresholds.minQueuedNs.value).flatMap((queue) => findFullPool(trace, queue)),
    ...findTooManyWorkers(trace),
  ],
};

const queuedNs = ({ createdNs, startNs }: PoolRequest): number => startNs - createdNs;
const kindOf = ({ strings, tasks }: Trace, { task }: PoolRequest): string => strings[tasks.name[task]];
const isComputation = (trace: Trace, [{ task }]: readonly PoolRequest[]): boolean => resourceOf(trace, task) === 'crypto request';
const callerOf = (trace: Trace, { task, createdNs }: PoolRequest): UserCode => nearestUserCode(trace, task, createdNs);

/** Checks the request of each kind that was queued for longest. */
function findFullPool(trace: Trace, queue: PoolQueue): readonly Found[] {
  const delayed = queue.requests
    .filter((request) => queuedNs(request) >= thresholds.minQueuedNs.value)
    .sort((a, b) => queuedNs(b) - queuedNs(a));
  const byKind = [...Map.groupBy(delayed, (request) => kindOf(trace, request))].slice(0, 10);
  for (const [kind, own] of byKind.sort(([, a], [, b]) => Number(isComputation(trace, a)) - Number(isComputation(trace, b)))) {
    const { task, createdNs, startNs } = own[0];
    const occupant = mainOccupant(trace, queue, own[0]);
    if (occupant === null || callerOf(trace, occupant).location === null) continue;
    const needsMoreCpus =
      kind === kindOf(trace, occupant) &&
      isComputation(trace, own) &&
      processorsOf(runOf(trace, trace.tasks.thread[task])) < 2 * queue.size;
    if (!needsMoreCpus && wasIdle(trace, trace.tasks.thread[task], createdNs, startNs))
      return [describeFullPool(trace, queue, occupant, own)];
  }
  return [];
}

/** One of the slow requests of the kind that took most of the pool's time while `queued` waited; null if there is no such kind. */
function mainOccupant(trace: Trace, queue: PoolQueue, queued: PoolRequest): PoolRequest | null {
  for (const own of Map.groupBy(occupantsDuring(queue, queued), (request) => kindOf(trace, request)).values()) {
    const slow = own.filter(
      ({ startNs, endNs }) => endNs - startNs >= thresholds[isComputation(trace, own) ? 'minComputationNs' : 'minFileOperationNs'].value,
    );
    const usedNs = slow.reduce((sum, { startNs, endNs }) => sum + Math.min(endNs, queued.startNs) - Math.max(startNs, queued.createdNs), 0);
    if (usedNs > (queuedNs(queued) * queue.size) / 2) return slow[slow.length >> 1];
  }
  return null;
}

function describeFullPool(trace: Trace, { size }: PoolQueue, occupant: PoolRequest, delayed: readonly PoolRequest[]): Found {
  const { name, location } = callerOf(trace, occupant);
  const waiter = callerOf(trace, delayed[0]);
  const queued = { ns: queuedNs(delayed[0]) };
  const message = translatableText(
    '{0} filled the libuv thread pool (size {1}) with {2} requests, so {3} requests waited up to {4} for a thread.',
    capitalizedFunctionName(name),
    { count: size },
    kindOf(trace, occupant),
    kindOf(trace, delayed[0]),
    queued,
  );
  const waited = translatableText('A request of {0} waited {1} for a thread.', functionName(waiter.name), queued);
  return {
    id: findingId('fullPool', location, name),
    severity: 'information',
    name,
    location,
    count: delayed.length,
    message,
    related: waiter.location === null ? [] : [{ message: waited, location: waiter.location }],
    evidence: [delayed[0], occupant].map(({ task }) => ({ kind: 'task', index: task })),
    explains: delayed.map(({ task }) => ({ kind: 'task', index: trace.tasks.parent[task] })),
  };
}

/** Each run is judged by the CPUs of its own machine. */
function findTooManyWorkers(trace: Trace): readonly Found[] {
  const { threads, counters } = trace;
  const ofWorkers = [...counters.series.keys()].filter((series) => threads[counters.series[series].thread]?.threadId > 0);
  const byRun = Map.groupBy(ofWorkers, (series) => programThreadOf(trace, counters.series[series].thread));
  const found = [...byRun].flatMap(([run, series]) => findInRun(trace, run, series));
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), ([first]) => first);
}

function findInRun(trace: Trace, run: ThreadIndex, series: readonly number[]): readonly Found[] {
  const { events, threads } = trace;
  const cpus = Math.ceil(processorsOf(runOf(trace, run)));
  const busy = findBusyWorkers(trace, run, series, cpus);
  const start = busy === null ? -1 : eventAt(threads[busy.workers[0]], 1);
  if (busy === null || start < 0) return [];
  const spawn = events.cause[start] < 0 ? start : events.cause[start];
  const { name, location } = nearestUserCode(trace, events.task[spawn], events.timeNs.at(spawn));
  const count = busy.workers.length;
  const message = translatableText(
    '{0} busy workers competed for the CPUs for {1}; the machine has {2}.',
    { count },
    { ns: busy.forNs },
    { count: cpus },
  );
  const suggestion = translatableText('Use a pool of os.availableParallelism() workers.');
  const evidence = [{ kind: 'event', index: spawn } as const];
  return [
    {
      id: findingId('busyWorkers', location, name),
      severity: 'information',
      name,
      location,
      count,
      message,
      suggestion,
      related: [],
      evidence,
    },
  ];
}

interface BusyWorkers {
  readonly workers: readonly ThreadIndex[];
  /** How long there were too many. */
  readonly forNs: Nanoseconds;
}

/**
 * Finds worker threads that competed with each other for the CPUs.
 * Null if there were not too many, or threads were not sampled. O(samples + workers × 5,000).
 */
function findBusyWorkers(trace: Trace, run: ThreadIndex, all: readonly number[], cpus: number): BusyWorkers | null {
  const { counters } = trace;
  const running = findSeries(trace, all, 'running').filter((series) => integralOf(trace, series) >= thresholds.minRunningNs.value);
  const limit = Math.max(1, cpus) * thresholds.minWorkersPerCpu.value;
  if (running.length < limit) return null;
  const workers = new Set(running.map((series) => counters.series[series].thread));
  const times = timeGridFor(runLengthOf(trace, run), runStartOf(trace, run));
  const wanted = sumSeries(trace, [...running, ...findSeries(trace, all, 'runnable', (_, thread) => workers.has(thread))], times);
  const forNs = wanted.filter((count) => Math.round(count) >= limit).length * times.stepNs;
  return forNs < thresholds.minCrowdedNs.value ? null : { workers: [...workers], forNs };
}
