// The rule `unbounded-concurrency`: code that starts more operations at once than a resource can serve.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { TaskIndex } from '../../../model/trace/indexes.ts';
import { sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { outcomes } from '../../../model/vocabulary.ts';
import { timeByState } from '../../account/threadStates.ts';
import { statusOfEvent } from '../../activities/statusOfEvent.ts';
import { findingId } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { accessFindings, type Occurrence } from '../../races/accessFindings.ts';
import { isOfLaterRestart } from '../../races/lastRestart.ts';
import { type FanOut, findFanOut } from './fanOut.ts';
import { findOverlappingCalls } from './overlappingCalls.ts';
import { findPeaks, type Peak, type Resource } from './peaks.ts';
import { findQueuedCalls } from './queuedCalls.ts';
import { findQueuedCommands } from './queuedCommands.ts';
import { thresholds } from './thresholds.ts';

const errors: Record<Resource, RegExp | null> = {
  pool: /\bE[MN]FILE\b/,
  connections: /\b(?:E[MN]FILE|EADDRNOTAVAIL|ENOBUFS|ECONNRESET|UND_ERR_CONNECT_TIMEOUT)\b/,
  processes: /\b(?:E[MN]FILE|EAGAIN|ENOMEM)\b/,
  calls: null,
};
/** The number of operations that is worth a finding without any error. */
const excessive: Record<Resource, number> = {
  pool: thresholds.excessivePoolRequests.value,
  connections: thresholds.excessiveConnections.value,
  processes: thresholds.excessiveProcesses.value,
  calls: Number.POSITIVE_INFINITY,
};
const overloadStatuses = [429, 503];
/** Each takes a pass over the tasks. */
const maxPeaks = 10;

export const unboundedConcurrency: Rule = {
  name: 'unbounded-concurrency',
  question: 'What starts too many concurrent operations?',
  help: [
    'One function started many operations at the same time, typically with `Promise.all(items.map(…))`. They compete for file descriptors, connections, memory and the threads of the libuv pool, where all other file, DNS and crypto work has to queue behind them.',
    'Limit the concurrency: let a fixed number of loops take items from the list, or use a package such as `p-limit`.',
    `From ${thresholds.minOperations.text} operations on, the rule warns if an error such as \`EMFILE\` or HTTP 429 followed, if the first calls succeeded and the later ones failed, or if the queue of the pool lasted ${thresholds.longQueueNs.text}. Otherwise it only informs, from ${thresholds.excessivePoolRequests.text} requests to the pool, ${thresholds.excessiveConnections.text} connections or ${thresholds.excessiveProcesses.text} processes on. It is silent for timers, for calls that wait in a limiter, and for the load that clients put on a server. It also informs if the calls of a function overlap because \`setInterval\` does not wait for them, provided that a name such as \`poll\` or \`sync\` suggests a job.`,
    `An \`http.Agent\` or a pool of undici limits its connections, but not its queue, and the timeout of a call already runs while it waits there. The rule informs from ${thresholds.excessiveQueue.text} queued calls on, and warns if they took ${thresholds.longQueueNs.text}. From 100 on, it warns if ${thresholds.minFailed.text} calls or more timed out or were aborted.`,
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'call',
  thresholds,
  needs: 'level full',
  suggestion: translatableText('Limit how many run concurrently, for example with p-limit or a fixed number of loops.'),
  find(trace) {
    const bySource = new Map<number, Found>();
    for (const peak of findPeaks(trace).slice(0, maxPeaks)) {
      const harm = harmOf(trace, peak);
      const fanOut = harm !== null || peak.operations.length >= excessive[peak.resource] ? findFanOut(trace, peak.operations) : null;
      if (fanOut === null) continue;
      const known = bySource.get(fanOut.source);
      const isLater = known !== undefined && isOfLaterRestart(trace, peak.operations[0], known);
      if (known === undefined || isLater || (known.severity === 'information' && harm !== null))
        bySource.set(fanOut.source, findingOf(trace, peak, fanOut, harm));
    }
    const overlaps = findOverlappingCalls(trace).flatMap((calls) => calls.map((call) => overlapOf(trace, call)));
    const queued = [...findQueuedCommands(trace, findFanOut), ...findQueuedCalls(trace)];
    const others = [...bySource.values()].filter(
      ({ location }) => !queued.some((each) => each.location?.file === location?.file && each.location?.line === location?.line),
    );
    return [...queued, ...others, ...accessFindings(trace, 'unboundedConcurrency', overlaps)];
  },
};

function overlapOf({ tasks, strings }: Trace, call: TaskIndex): Occurrence {
  return {
    source: tasks.source[tasks.parent[call]],
    severity: 'information',
    message: translatableText(
      'Calls of {0} overlap: the interval starts the next one before the last has finished.',
      strings[tasks.name[call]],
    ),
    suggestion: translatableText('Skip a call while another one runs, or start the next one with setTimeout when it has finished.'),
    tasks: [call],
    related: [],
  };
}

function harmOf(trace: Trace, peak: Peak): TranslatableText | null {
  const { resource, operations, atNs, longestNs, slowestNs } = peak;
  const error = errorAfter(trace, peak);
  if (error !== undefined) return translatableText('{0} followed', error);
  if (resource === 'pool') {
    // If the thread is busy or paused, it delays the callbacks itself.
    const isLong =
      slowestNs >= thresholds.longQueueNs.value &&
      timeByState(trace, trace.tasks.thread[operations[0]], atNs, atNs + longestNs).idle >= thresholds.longQueueNs.value;
    return isLong ? translatableText('they took up to {0}', { ns: slowestNs }) : null;
  }
  const failed = Array.from(operations, (task) => outcomes[trace.tasks.outcome[task]] === 'rejected');
  const isOverloaded = !failed.slice(0, 4).includes(true) && !failed.slice(-20).includes(false);
  return isOverloaded ? translatableText('{0} of them failed', { count: failed.filter(Boolean).length }) : null;
}

/** The code of an error that the thread printed, threw or received soon after the peak. */
function errorAfter(trace: Trace, { resource, operations, atNs, longestNs }: Peak): string | undefined {
  const { strings, events, tasks, messages } = trace;
  const codes = strings.map((text) => errors[resource]?.exec(text)?.[0]);
  const hasOverload = resource === 'connections' && Array.from(messages.status).some((status) => overloadStatuses.includes(status));
  if (!hasOverload && !codes.some(Boolean)) return undefined;
  for (const { first, end } of events.ranges.filter(({ thread }) => thread === tasks.thread[operations[0]])) {
    for (let event = first; event < end; event++) {
      const status = hasOverload ? statusOfEvent(trace, event) : 0;
      const code = overloadStatuses.includes(status) ? `HTTP ${status}` : codes[events.name[event]];
      const sinceNs = code === undefined ? -1 : events.timeNs.at(event) - atNs;
      if (sinceNs >= 0 && sinceNs <= 4 * longestNs + thresholds.longQueueNs.value) return code;
    }
  }
  return undefined;
}

function findingOf(
  trace: Trace,
  { resource, operations }: Peak,
  { starter, source, started }: FanOut,
  harm: TranslatableText | null,
): Found {
  const { tasks, strings } = trace;
  const name = strings[tasks.name[starter]];
  const location = sourceLocation(trace, source);
  const count = { count: operations.length };
  const what = {
    pool: translatableText('{0} requests to the libuv thread pool', count),
    connections: translatableText('{0} connections', count),
    processes: translatableText('{0} child processes', count),
    calls: translatableText('{0} calls of {1}', count, strings[tasks.name[operations[0]]]),
  }[resource];
  return {
    id: findingId('unboundedConcurrency', location, name),
    severity: harm === null ? 'information' : 'warning',
    name,
    location,
    count: 1,
    message:
      harm === null
        ? translatableText('{0} started {1} concurrently.', capitalizedFunctionName(name), what)
        : translatableText('{0} started {1} concurrently, and {2}.', capitalizedFunctionName(name), what, harm),
    suggestion: unboundedConcurrency.suggestion,
    evidence: Array.from(operations, (index) => ({ kind: 'task', index })),
    explains: Array.from(started, (index) => ({ kind: 'task', index })),
    related: [],
  };
}
