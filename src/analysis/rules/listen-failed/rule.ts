// The rule `listen-failed`: servers that could not listen, whether or not the program has noticed.

import type { Observation } from '../../../model/facts/observations.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SliceIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { threadOfEvent } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { type Point, pointOfTask, pointOfThread } from '../../blocks/blocks.ts';
import { nearestUserCode } from '../../blocks/nearestUserCode.ts';
import { decidingHop } from '../../causes/hops.ts';
import { type Failure, findFailures } from '../../failures/findFailures.ts';
import { findingId, relatedAt, type Severity } from '../../findings/finding.ts';
import { hasSucceeded, isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { observationsOf } from '../../observations.ts';
import { sourceBehind } from '../../things/sourceBehind.ts';

type FailedListen = Observation<'listenFailed'>;

const rulesOfFailures = { uncaughtException: 'uncaught-exception', unhandledRejection: 'unhandled-rejection' } as const;

/** How far the causes of a later `listen` are followed. */
const maxHops = 200;

const headline = (): TranslatableText => translatableText('A server could not listen');

export const listenFailed: Rule = {
  name: 'listen-failed',
  question: 'Which server could not listen?',
  help: [
    'A call of `listen` has failed, usually because another process has its port. That is often an earlier copy of the same program, which keeps responding with the old code. The failure can go unnoticed: Express 5 passes the error to the callback of `listen`, and a callback that ignores its argument reports a success.',
    'The rule covers the servers of `node:net`, `node:http`, `node:https` and `node:http2`, and frameworks that use them, such as Express and Fastify. If the error is not caught, the finding has the same message, but belongs to `uncaught-exception` or `unhandled-rejection`.',
    'The finding is an error if the run has failed with an exit code, and otherwise a warning. It is information if a retry succeeds, or if a passing test provoked it. A retry is a `listen` of the same server, or one that the error has caused. At level `watch` and under a debugger, a new server counts only if the `error` listener itself starts it. Nothing is reported if a package fails on a further address of a port that the thread serves, as Fastify does for `localhost` without IPv6.',
    'A host name that cannot be resolved, and the line of a worker of `node:cluster`, are seen only at level `full` and without a debugger. UDP sockets are not covered.',
  ].join('\n\n'),
  severity: 'error',
  causes: 'error',
  headlines: { stop: headline, result: headline },
  suggestion: translatableText('Check the address, and let the program end with an error if it cannot listen.'),
  find(trace) {
    const all = observationsOf(trace, 'listenFailed');
    const failed = all.filter((row) => !isFurtherAddress(trace, row) && !isForWorker(trace, row, all));
    const thrown = findThrown(trace);
    const found = failed.map((row) => describeListen(trace, row, thrown.get(keyOf(trace, row))));
    return Array.from(Map.groupBy(found, ({ id }) => id).values(), mergeAttempts);
  },
};

function keyOf({ tasks }: Trace, { task, failure }: FailedListen | Observation<'listenErrorThrown'>): string {
  return `${tasks.thread[task]} ${failure}`;
}

/** By the key of a failed `listen`: the uncaught error that it has become. Its mark is the last one before the observation. */
function findThrown(trace: Trace): ReadonlyMap<string, Failure> {
  const thrown = new Map<string, Failure>();
  for (const row of observationsOf(trace, 'listenErrorThrown')) {
    const failures = [...findFailures(trace, 'uncaughtException'), ...findFailures(trace, 'unhandledRejection')];
    const marks = failures.flatMap((failure) =>
      failure.evidence
        .filter(({ kind, index }) => kind === 'event' && threadOfEvent(trace, index) === trace.tasks.thread[row.task])
        .map(({ index }) => ({ failure, index })),
    );
    const earlier = marks.filter(({ index }) => trace.events.timeNs.at(index) <= row.timeNs);
    const last = earlier.toSorted((a, b) => a.index - b.index).at(-1);
    if (last !== undefined) thrown.set(keyOf(trace, row), last.failure);
  }
  return thrown;
}

/** Whether a package has tried another host for a port that the thread serves. */
function isFurtherAddress({ threads, tasks }: Trace, { source, task, address, errorCode }: FailedListen): boolean {
  const port = portOf(address);
  if (source !== 0 || port === undefined || errorCode === 'EADDRINUSE') return false;
  return threads[tasks.thread[task]].node?.addresses.some((served) => served.endsWith(port)) === true;
}

/** The primary of a cluster listens for its workers, and passes the error on to the one that has asked. */
function isForWorker({ threads, tasks }: Trace, { source, task, address }: FailedListen, all: readonly FailedListen[]): boolean {
  const isOfChild = (row: FailedListen): boolean => threads[tasks.thread[row.task]].creator === tasks.thread[task];
  return source === 0 && all.some((row) => isOfChild(row) && portOf(row.address) === portOf(address));
}

/** With its colon. Undefined for a path. */
function portOf(address: string): string | undefined {
  return /:\d+$/.exec(address)?.[0];
}

function describeListen(trace: Trace, row: FailedListen, thrown: Failure | undefined): Found {
  const { task, source, timeNs, address, errorCode } = row;
  const nearest = nearestUserCode(trace, task, timeNs);
  // Fastify calls `listen` later, when its plugins are ready.
  const location = sourceLocation(trace, source || sourceBehind(trace, task, timeNs)) ?? nearest.location;
  const retry = thrown === undefined ? findRetry(trace, row) : undefined;
  const severity = retry === undefined ? (thrown?.severity ?? severityOf(trace, row)) : 'information';
  const isTaken = errorCode === 'EADDRINUSE';
  const failure = isTaken
    ? translatableText('The server could not listen on {0}, because that address is in use (EADDRINUSE).', address)
    : translatableText('The server could not listen on {0} ({1}).', address, errorCode);
  return {
    id: findingId('listenFailed', location, `${errorCode} ${severity}`),
    severity,
    name: trace.strings[trace.sources.name[source]] || nearest.name || trace.strings[trace.tasks.name[task]],
    location,
    count: 1,
    evidence: [{ kind: 'task', index: task }],
    explains: thrown?.evidence ?? [],
    ...(thrown && { rule: rulesOfFailures[thrown.kind] }),
    message: retry === undefined ? failure : translatableText('{0} A later call of listen succeeded.', failure),
    related: retry === undefined || retry.source === source ? [] : relatedAt(trace, retry.source, translatableText('This call succeeded')),
    ...(isTaken &&
      severity !== 'information' && {
        suggestion: translatableText(
          'Stop the process that has this address, which may be an earlier copy of the program, or choose another port.',
        ),
      }),
  };
}

/** A successful `listen` of the same server, or one that the error has caused. Each attempt of a chain is answered by its last one. */
function findRetry(trace: Trace, row: FailedListen): Observation<'listenedAfterFailure'> | undefined {
  const { thread } = trace.tasks;
  const isOfThread = ({ task }: Observation): boolean => thread[task] === thread[row.task];
  const attempts = attemptsFrom(row, observationsOf(trace, 'listenFailed').filter(isOfThread));
  const emitted = observationsOf(trace, 'listenErrorEmitted').filter((each) => isOfThread(each) && attempts.has(each.failure));
  const emittingBlocks = new Set(emitted.map(({ task, timeNs }) => pointOfTask(trace, task, timeNs)?.block));
  return observationsOf(trace, 'listenedAfterFailure')
    .filter(isOfThread)
    .find(
      ({ retried, calledNs }) =>
        attempts.has(retried) || isCausedBy(trace, pointOfThread(trace, thread[row.task], calledNs), emittingBlocks),
    );
}

/** The numbers of a failure, and of the retries of it that have failed too. */
function attemptsFrom(first: FailedListen, ofThread: readonly FailedListen[]): ReadonlySet<number> {
  const attempts = new Set([first.failure]);
  for (const { failure, retried } of ofThread) if (attempts.has(retried)) attempts.add(failure);
  return attempts;
}

function isCausedBy(trace: Trace, start: Point | null, blocks: ReadonlySet<SliceIndex | undefined>): boolean {
  let point = start ?? undefined;
  for (let hops = 0; point !== undefined && blocks.size > 0 && hops < maxHops; hops++) {
    if (blocks.has(point.block)) return true;
    point = decidingHop(trace, point);
  }
  return false;
}

function severityOf(trace: Trace, { task, timeNs }: FailedListen): Severity {
  const thread = trace.tasks.thread[task];
  if (isProvokedByTest(trace, thread, timeNs)) return 'information';
  return trace.threads[thread].exitCode && !hasSucceeded(trace, thread) ? 'error' : 'warning';
}

function mergeAttempts(alike: readonly Found[]): Found {
  return {
    ...alike[0],
    count: alike.length,
    evidence: alike.flatMap(({ evidence }) => evidence),
    explains: alike.flatMap(({ explains = [] }) => [...explains]),
  };
}
