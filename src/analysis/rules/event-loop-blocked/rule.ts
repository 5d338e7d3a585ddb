// The rule `event-loop-blocked`: code that ran for so long that everything else on its thread had to wait.

import type { EndlessStall } from '../../../model/contract/stackSamples.ts';
import { isSimulated } from '../../../model/stored/machine.ts';
import { forAudience } from '../../../model/texts/audience.ts';
import { type TextValue, type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { runOf } from '../../../model/trace/runs.ts';
import { baseName, shortLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { eventAt } from '../../../model/trace/threadEvents.ts';
import type { Thread, Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { taskKinds } from '../../../model/vocabulary.ts';
import { timeByState } from '../../account/threadStates.ts';
import { awaitBehind } from '../../blocks/awaitBehind.ts';
import { noteUnchecked } from '../../cutSearches.ts';
import type { Finding } from '../../findings/finding.ts';
import { findingId } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { handlesOpenDuring } from '../../handles/openHandles.ts';
import type { BlockingCall } from '../../stalls/blockingCalls.ts';
import type { StallFrame } from '../../stalls/stallFrames.ts';
import { endlessStallOf, reachesEnd } from '../../traceEnd.ts';
import { findStalls, type StallGroup } from './findStalls.ts';
import { findStarvedStart, withStarvation } from './starvation.ts';
import { thresholds } from './thresholds.ts';

export const eventLoopBlocked: Rule = {
  name: 'event-loop-blocked',
  question: 'What blocked the event loop?',
  help: [
    `Code ran for a long time without a break. Meanwhile, its thread could not run timers, handle requests or continue other async functions. The finding shows the line that took the most time, its callers, and code that had to wait. If an installed package ran for most of the time, the finding names it. If several of your functions have shared the time, it says so, and \`--profile\` gives the part of each. It also shows an endless loop, if you stop the program. If such a loop only awaits settled promises, or is a chain of ticks, it shows the line that repeats and the timers that could not run. A loop of awaits that ends by itself is a stall like any other. If it runs before the first callback of the program, it is information, and only if it lasts ${thresholds.minStartNs.text} while a timer is pending.`,
    'Use the asynchronous version of a `…Sync` function, move computations to a worker thread, or split them with `await setImmediate()` from `node:timers/promises`.',
    `Stalls under ${thresholds.minStallNs.text} do not count, nor does time in which the thread was stopped or waited for a CPU, or in which Node.js loaded a part of itself, as it does for the first \`fetch\`. At level \`full\`, a stall is missing if its process is killed right after it: within 14 ms, plus a fiftieth of its length. The line is known for main threads on Node 22, 24 and 26 with the native addon, and without a debugger. Otherwise, the finding shows the async function or timer. Without the addon, an endless loop of the first process is reported without a line.`,
  ].join('\n\n'),
  severity: 'warning',
  recursWith: 'call',
  countsAllOccurrences: true,
  isAboutTime: true,
  thresholds,
  suggestion: translatableText('Split the work into smaller parts, or move it to a worker thread.'),
  // Code takes no virtual time, so a stall of a simulated node is only a wait for its turn.
  find: (trace) =>
    isSimulated(trace.header)
      ? []
      : findEndlessStalls(trace).concat(
          findStarvedStart(trace),
          stallsOfProgram(trace).map((found) => ({
            ...found,
            message: messageOf(found),
            related: relatedOf(trace, found),
            ...adviceFor(found),
          })),
        ),
};

function stallsOfProgram(trace: Trace): readonly StallGroup[] {
  const stalls = findStalls(trace);
  if (!trace.header.isDeep || stalls.length === 0) return stalls;
  noteUnchecked(
    trace,
    forAudience({
      terminal: 'Stalls of the event loop were not checked, because --deep makes code much slower. A plain run checks them.',
      editor: 'Stalls of the event loop were not checked, because recording packages makes code much slower. A plain run checks them.',
    }),
  );
  return [];
}

const maxSearchedStalls = 5;

function messageOf(group: StallGroup): TranslatableText {
  const { count, longestNs, totalNs, waitedNs } = group;
  const subject = subjectOfGroup(group);
  const longest = { ns: longestNs };
  const total = { ns: totalNs };
  const blocked =
    count === 1
      ? translatableText('{0} blocked the event loop for {1}.', subject, longest)
      : translatableText('{0} blocked the event loop {1} times, for up to {2} ({3} in total).', subject, { count }, longest, total);
  if (waitedNs < totalNs * thresholds.notableShare.value) return blocked;
  // That need not have made it longer: the code may run until a deadline.
  return translatableText('{0} Its thread waited for a CPU for {1} of that time.', blocked, { ns: waitedNs });
}

function subjectOfGroup({ name, frames, call, packageName, isShared }: StallGroup): TranslatableText | string {
  if (call !== undefined) return name === '' ? call.name : translatableText('{0} in {1}', call.name, name);
  if (packageName !== '') return subjectOfPackage(packageName, name, frames);
  const code = subjectOf(name, frames[0]);
  return isShared ? translatableText('{0}, together with other code,', code) : code;
}

function subjectOfPackage(packageName: string, name: string, frames: readonly StallFrame[]): TranslatableText {
  return frames.length === 0
    ? translatableText('The package {0}', packageName)
    : translatableText('The package {0}, called by {1},', packageName, functionName(name));
}

function subjectOf(name: string, top: StallFrame | undefined): TranslatableText | string {
  if (top?.callee.endsWith('Sync')) return top.name === '' ? top.callee : translatableText('{0} in {1}', top.callee, top.name);
  if (name !== '') return capitalizedFunctionName(name);
  return top === undefined ? translatableText('Unknown code') : translatableText('Code in {0}', baseName(top.location.file));
}

const offCpuSuggestion = translatableText(
  'The thread was mostly not on a CPU. Look for a synchronous call that waits, such as execSync, or for too many busy threads.',
);

const callSuggestions: Readonly<Record<BlockingCall['kind'], TranslatableText>> = {
  child: translatableText('Start the child process with exec, execFile or spawn, and await its end.'),
  statement: translatableText('Make the statement faster, for example with an index, or run it in a worker thread.'),
};

function adviceFor({ frames: [top], isOffCpu, call, packageName }: StallGroup): Pick<Found, 'suggestion'> {
  if (call !== undefined) return { suggestion: callSuggestions[call.kind] };
  if (packageName !== '')
    return { suggestion: translatableText('Give {0} less work per call, cache its results, or call it in a worker thread.', packageName) };
  if (!top?.callee.endsWith('Sync')) return isOffCpu ? { suggestion: offCpuSuggestion } : {};
  return { suggestion: translatableText('Use the asynchronous version of {0}, or move the call to a worker thread.', top.callee) };
}

function relatedOf(trace: Trace, { frames, evidence }: StallGroup): Finding['related'] {
  const callers = frames
    .filter(
      ({ location }, at) => at > 0 && (location.file !== frames[at - 1].location.file || location.line !== frames[at - 1].location.line),
    )
    .map(({ location }) => ({ location, message: translatableText('Called from here') }));
  const delayed = evidence.slice(0, maxSearchedStalls).flatMap(({ index }) => delayedBy(trace, index));
  return [...callers, ...new Map(delayed.map((each) => [shortLocation(each.location), each])).values()];
}

function delayedBy(trace: Trace, stall: SpanIndex): Finding['related'] {
  const { spans, strings, tasks, waits } = trace;
  const task = spans.delayed[stall];
  if (task < 0) return [];
  const startNs = spans.startNs.at(stall);
  // The only task without a source that counts as delayed is that of a server.
  if (tasks.source[task] === 0) {
    const servers = handlesOpenDuring(trace, spans.thread[stall], startNs, startNs).filter(({ kind }) => kind === 'server');
    return servers.map(({ location }) => ({ location, message: translatableText('This server could not respond meanwhile') }));
  }
  const wait = taskKinds[tasks.kind[task]] === 'timer' ? awaitBehind(trace, task, spans.endNs.at(stall)) : -1;
  const name = capitalizedFunctionName(strings[tasks.name[wait < 0 ? task : waits.task[wait]]]);
  const location = sourceLocation(trace, wait < 0 ? tasks.source[task] : waits.source[wait])!;
  return [{ location, message: translatableText('{0} had to wait here', name) }];
}

/**
 * Finds code that still blocked the event loop when its process was killed or the trace was saved, such as an endless loop. O(threads +
 * stalls × counters).
 */
function findEndlessStalls(trace: Trace): readonly Found[] {
  const found = trace.threads.flatMap((own, index) => {
    const header = runOf(trace, index);
    const thread = Number.isNaN(own.endNs) ? { ...own, endNs: header.durationNs } : own;
    const stall = reachesEnd(trace, index) && thread.exitCode === null && thread.eventCount > 0 ? endlessStallOf(trace, index) : undefined;
    const isLong = stall !== undefined && stall.startNs >= thread.startNs && thread.endNs - stall.startNs >= thresholds.minEndlessNs.value;
    return isLong && !isProvokedByTest(trace, index, stall.startNs)
      ? [
          withStarvation(
            trace,
            index,
            stall.startNs,
            thread.endNs,
            describeStall(thread, stall, timeByState(trace, index, stall.startNs, thread.endNs).cpuWait, header),
          ),
        ]
      : [];
  });
  return Array.from(Map.groupBy(found, ({ id }) => id).values(), (alike) => ({ ...alike[0], count: alike.length }));
}

function describeStall(thread: Thread, { name, file, line, startNs }: EndlessStall, waitedNs: Nanoseconds, header: Trace['header']): Found {
  const location = line > 0 ? { file, line, column: 1 } : null;
  const subject = name === '' ? translatableText('Code in {0}', baseName(file)) : line > 0 ? name : `${name} (${baseName(file)})`;
  const duration = { ns: thread.endNs - startNs };
  return {
    id: findingId('endlessStall', location, name),
    severity: waitedNs > duration.ns / 2 && duration.ns - waitedNs < thresholds.minSuspiciousNs.value ? 'information' : 'warning',
    name,
    location,
    count: 1,
    evidence: [{ kind: 'event', index: eventAt(thread, thread.eventCount) }],
    message: file === '' ? silentMessage(header, duration) : endlessMessage(header, subject, duration),
    suggestion:
      file === ''
        ? silentSuggestion
        : translatableText('Check that this code can end. Timers and I/O do not run between ticks or awaits of settled promises.'),
    related: [],
  };
}

const silentSuggestion = translatableText('Look for a loop that never ends. Only the native addon records the line that was running.');

/** The thread has only stopped to report, so nothing is known about its code. */
function silentMessage({ isRunning, trigger }: Trace['header'], duration: TextValue): TranslatableText {
  if (!isRunning) return translatableText('The event loop had not run for {0} when the process was stopped.', duration);
  return trigger === undefined
    ? translatableText('The event loop has not run for {0}.', duration)
    : translatableText('The event loop had not run for {0} when the trace was saved.', duration);
}

function endlessMessage({ isRunning, trigger }: Trace['header'], subject: TextValue, duration: TextValue): TranslatableText {
  if (!isRunning) return translatableText('{0} had been blocking the event loop for {1} when the process was stopped.', subject, duration);
  return trigger === undefined
    ? translatableText('{0} has been blocking the event loop for {1}.', subject, duration)
    : translatableText('{0} had been blocking the event loop for {1} when the trace was saved.', subject, duration);
}
