// The rule `keeps-process-open`: the handles because of which a process did not exit.

import { taskCode } from '../../../model/codes.ts';
import { isSimulated } from '../../../model/stored/machine.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { EventIndex, TaskIndex, ThreadIndex } from '../../../model/trace/indexes.ts';
import { shortLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { eventAt, isDeparture } from '../../../model/trace/threadEvents.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { isDeepSource } from '../../../model/userCode.ts';
import { aggregateModes, codeOf, eventKinds, outcomes, taskKinds } from '../../../model/vocabulary.ts';
import { withTimersOfPackages } from '../../beneath/explainWait.ts';
import { busyTime } from '../../blocks/blocks.ts';
import { runLengthOfFinding } from '../../findings/evidenceTime.ts';
import { type Finding, findingId, relatedInPackage } from '../../findings/finding.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { labelOf } from '../../handles/describeHandle.ts';
import type { OpenHandle } from '../../handles/openHandles.ts';
import { handlesOpenDuring } from '../../handles/openHandles.ts';
import { isServingWorker } from '../../handles/servingWorkers.ts';
import { findStops, type Stop } from '../../handles/stoppedProcesses.ts';
import { testEndsOf } from '../../handles/testEnds.ts';
import { thresholds } from './thresholds.ts';

const suggestion = translatableText('If the process should end by itself, close or clear these handles, or call unref() on them.');

interface Lingering {
  readonly timer: TaskIndex;
  readonly handle: OpenHandle;
  readonly durationNs: Nanoseconds;
  /** Whether user code has called `setTimeout` with a callback, and so has a timer to clear. */
  readonly isClearable: boolean;
  /** Whether it outlived the tests, or lost a race. Other callbacks may have a purpose that the trace does not show. */
  readonly isForgotten: boolean;
}

const maxSearchedEvents = 50_000;
const race = codeOf(aggregateModes, 'race');

export const keepsProcessOpen: Rule = {
  name: 'keeps-process-open',
  question: 'Why does the process not exit?',
  help: [
    `Node.js runs as long as a server, socket, timer, worker, message port, file watcher, child process or reader of stdin is open. Stop the program with Ctrl+C, and the finding lists these handles with the lines that created them, also through a library. The rule also reports a timeout that delayed the exit by ${thresholds.minDelayNs.text} or more and then had no visible effect, such as the loser of a \`Promise.race\`.`,
    'Close each handle in a `finally` block or in an `after` hook of the tests. Call `unref()` on those that should not keep the process running.',
    'A stopped process gets a warning only if its tests had finished, or if it had handled a signal and still did not exit. Otherwise the finding is information, and a process with a listening server, or a worker that still serves a queue or a channel, gets none, because it is meant to stay. The exception is a server that never had a client, if the top-level code went on to await other work, and all of that has ended. A command of `--start`, or a simulated node, gets no finding when it is stopped, unless its tests have ended or it has outlived a signal that it handled. A UDP socket is a server if the program has called `bind` and listens for messages. Handles that no line of user code led to, and those from before a gap in the recording, are not listed.',
  ].join('\n\n'),
  severity: 'warning',
  thresholds,
  headlines: { stop: (finding, trace) => translatableText('Did not exit, and was stopped after {0}', runLengthOfFinding(trace, finding)) },
  needs: 'level full',
  suggestion,
  find(trace) {
    const found = findStops(trace)
      // Handles are checked between callbacks, so the timer that has started the last one still looks open.
      .filter(({ thread }) => trace.threads[thread].busySinceNs === undefined)
      // The commands of a cluster are meant to run until it is stopped.
      .filter(({ thread, overdue }) => (overdue !== null && overdue !== 'work') || !isInCluster(trace, thread))
      .filter(({ thread, overdue }) => overdue !== null || !isServingWorker(trace, thread))
      .map((stop) => describeStop(trace, stop))
      .concat(findLingering(trace).map((each) => describeLingering(trace, each)));
    return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
  },
};

function isInCluster({ header, threads }: Trace, thread: ThreadIndex): boolean {
  return isSimulated(header) || (threads[thread].node?.start ?? -1) >= 0;
}

function describeStop(trace: Trace, { thread, overdue, handles }: Stop): Found {
  const [{ kind, location, packageName }] = handles;
  const message = stopText(overdue, listOf(trace, handles));
  const { threads } = trace;
  return {
    id: findingId('open', location, kind),
    severity: overdue === null || overdue === 'work' ? 'information' : 'warning',
    name: '',
    location,
    count: 1,
    evidence: [{ kind: 'event', index: eventAt(threads[thread], threads[thread].eventCount) }],
    message: packageName ? withTimersOfPackages(trace, message, thread) : message,
    related: handles.flatMap((handle) => placesOf(trace, handle)).slice(1),
  };
}

function stopText(overdue: Stop['overdue'], list: TranslatableText): TranslatableText {
  if (overdue === 'tests') return translatableText('After its tests had finished, the process was kept open by {0}.', list);
  if (overdue === 'work')
    return translatableText('All calls had ended and no client had connected, but the process was kept open by {0}.', list);
  if (overdue === 'signal') return translatableText('After the signal to stop, the process was kept open by {0}.', list);
  return translatableText('Until it was stopped, the process was kept open by {0}.', list);
}

function listOf(trace: Trace, handles: readonly OpenHandle[]): TranslatableText {
  const [first, second, third] = handles.map((handle) =>
    translatableText('{0} at {1}', labelOf(trace, handle), shortLocation(handle.location)),
  );
  if (handles.length === 1) return first;
  if (handles.length === 2) return translatableText('{0} and {1}', first, second);
  const rest = handles.length === 3 ? third : translatableText('{0} more handles', { count: handles.length - 2 });
  return translatableText('{0}, {1} and {2}', first, second, rest);
}

function placesOf(trace: Trace, handle: OpenHandle): Finding['related'] {
  const { location, caller, packageSource } = handle;
  const own = [
    { location, message: translatableText('Also open: {0}', labelOf(trace, handle)) },
    ...relatedInPackage(trace, packageSource),
  ];
  return caller === null ? own : [...own, { location: caller, message: translatableText('Called from here') }];
}

function describeLingering(trace: Trace, { timer, handle, durationNs, isClearable, isForgotten }: Lingering): Found {
  return {
    id: findingId('lingering', handle.location, ''),
    severity: isForgotten ? 'warning' : 'information',
    name: '',
    location: handle.location,
    count: 1,
    evidence: [{ kind: 'task', index: timer }],
    message: translatableText('A timeout kept the process open for {0} after its other work was done.', { ns: durationNs }),
    suggestion: isClearable
      ? translatableText('Call clearTimeout when the timeout is no longer needed.')
      : translatableText('Cancel the timeout when it is no longer needed. The functions of timers/promises take a signal for that.'),
    related: placesOf(trace, handle).slice(1),
  };
}

/** Finds timeouts that delayed the end of a process, and then had no visible effect. */
function findLingering(trace: Trace): readonly Lingering[] {
  return trace.threads.flatMap(({ threadId, isFinished, complete }, thread) =>
    threadId === 0 && isFinished && complete ? (lingeringIn(trace, thread) ?? []) : [],
  );
}

function lingeringIn(trace: Trace, thread: ThreadIndex): Lingering | null {
  const { events, tasks } = trace;
  const testsEndNs = testEndsOf(trace).get(thread);
  const fired = findLast(
    trace,
    thread,
    (event) => eventKinds[events.kind[event]] === 'wake' && tasks.kind[events.task[event]] === taskCode.timer,
  );
  // Test runners print their reports when the process is about to exit.
  const work = findLast(trace, thread, (event) =>
    testsEndNs === undefined ? isWork(trace, event) : events.timeNs.at(event) <= testsEndNs || isInFunction(trace, event),
  );
  if (fired < 0 || work < 0) return null;
  const timer = events.task[fired];
  const doneNs = events.timeNs.at(work);
  const durationNs = events.timeNs.at(fired) - doneNs;
  if (durationNs < thresholds.minDelayNs.value || tasks.createdNs.at(timer) > doneNs) return null;
  // A callback that only computes is work too, although it has no events.
  if (busyTime(trace, thread, doneNs, doneNs + durationNs) > durationNs / 2) return null;
  const open = handlesOpenDuring(trace, thread, doneNs + durationNs / 2, doneNs + durationNs / 2);
  const own = isDeepSource(trace, tasks.source[timer]) ? null : sourceLocation(trace, tasks.source[timer]);
  const handle = open.find(({ location }) => (own === null ? open.length === 1 : location.file === own.file && location.line === own.line));
  if (handle === undefined || open.some(({ kind }) => kind !== 'timeout')) return null;
  return { timer, handle, durationNs, isClearable: own !== null, isForgotten: testsEndNs !== undefined || hasLostRace(trace, timer) };
}

/** −1 if there is none near the end of the thread. */
function findLast({ threads }: Trace, thread: ThreadIndex, matches: (event: EventIndex) => boolean): EventIndex {
  let searched = 0;
  for (const { first, end } of threads[thread].eventRanges.toReversed())
    for (let event = end - 1; event >= first && searched++ < maxSearchedEvents; event--) if (matches(event)) return event;
  return -1;
}

/** Anything but timers that fire, and the promises that they settle. */
function isWork(trace: Trace, event: EventIndex): boolean {
  const { events, tasks } = trace;
  const kind = eventKinds[events.kind[event]];
  if (kind === 'exit' || kind === 'abort' || isDeparture(trace, event)) return false;
  if (kind !== 'wake' && kind !== 'settle' && kind !== 'create' && kind !== 'block') return true;
  const taskKind = taskKinds[tasks.kind[events.task[event]]];
  return taskKind === 'async function' ? kind === 'block' || isInFunction(trace, event) : taskKind !== 'timer' && taskKind !== 'promise';
}

/** Not for a function that sleeps and then throws, which is a way to write a timeout. */
function isInFunction({ events, tasks }: Trace, event: EventIndex): boolean {
  const task = events.task[event];
  if (taskKinds[tasks.kind[task]] !== 'async function') return false;
  return outcomes[tasks.outcome[task]] !== 'rejected' || tasks.lastWait[task] < 0;
}

/** The member of the race is the promise of the timer, or that of the function which has started it. */
function hasLostRace({ aggregates, events, tasks }: Trace, timer: TaskIndex): boolean {
  const starter = tasks.parent[timer];
  const { count, mode, firstMember, memberSettle } = aggregates;
  for (let row = count - 1; row >= Math.max(0, count - maxSearchedEvents); row--)
    for (let member = firstMember[row]; mode[row] === race && member < firstMember[row + 1]; member++)
      if (events.task[memberSettle[member]] === timer || (starter >= 0 && aggregates.memberTask[member] === starter)) return true;
  return false;
}
