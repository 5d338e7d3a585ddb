// The rule `event-loop-blocked`: code that ran for so long that everything else on its thread had to wait.

import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import { baseName, shortLocation, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { taskKinds } from '../../../model/vocabulary.ts';
import { awaitBehind } from '../../causes/awaitBehind.ts';
import type { Finding } from '../../findings/finding.ts';
import { capitalizedFunctionName, type Found, type Rule } from '../../findings/rule.ts';
import { handlesOpenDuring } from '../../handles/openHandles.ts';
import type { StallFrame } from '../../stalls/stallFrames.ts';
import { findEndlessStalls } from './endlessStalls.ts';
import { findStalls, type StallGroup } from './findStalls.ts';

export const eventLoopBlocked: Rule = {
  name: 'event-loop-blocked',
  question: 'What blocked the event loop?',
  help: [
    'Code ran for a long time without a break. Meanwhile, its thread could not run timers, handle requests or continue other async functions. The finding shows the line that took the most time, its callers, and code that had to wait. It also shows an endless loop, or an endless chain of microtasks or ticks, if you stop the program.',
    'Use the asynchronous version of a `…Sync` function, move computations to a worker thread, or split them with `await setImmediate()` from `node:timers/promises`.',
    'Stalls under 50 ms and time spent waiting for a CPU do not count. The line is known for main threads on Node 22, 24 and 26 with the native addon, and without a debugger. Otherwise, the finding shows the async function or timer, and endless loops are not found.',
  ].join('\n\n'),
  severity: 'warning',
  suggestion: translatableText('Split the work into smaller parts, or move it to a worker thread.'),
  find: (trace) =>
    findEndlessStalls(trace).concat(
      findStalls(trace).map((found) => ({
        ...found,
        message: messageOf(found),
        related: relatedOf(trace, found),
        ...adviceFor(found.frames[0]),
      })),
    ),
};

/** Minimum part of the duration in which the thread waited for a CPU, to be mentioned. */
const notableShare = 1 / 4;
const maxSearchedStalls = 5;

function messageOf({ name, frames, count, longestNs, totalNs, waitedNs }: StallGroup): TranslatableText {
  const subject = subjectOf(name, frames[0]);
  const longest = { ns: longestNs };
  const total = { ns: totalNs };
  const waited = { ns: waitedNs };
  if (waitedNs < totalNs * notableShare) {
    return count === 1
      ? translatableText('{0} blocked the event loop for {1}.', subject, longest)
      : translatableText('{0} blocked the event loop {1} times, for up to {2} ({3} in total).', subject, { count }, longest, total);
  }
  return count === 1
    ? translatableText('{0} blocked the event loop for {1}, {2} of it because the machine was busy.', subject, longest, waited)
    : translatableText(
        '{0} blocked the event loop {1} times, for up to {2} ({3} in total, {4} of it because the machine was busy).',
        subject,
        { count },
        longest,
        total,
        waited,
      );
}

function subjectOf(name: string, top: StallFrame | undefined): TranslatableText | string {
  if (top?.callee.endsWith('Sync')) return top.name === '' ? top.callee : translatableText('{0} in {1}', top.callee, top.name);
  if (name !== '') return capitalizedFunctionName(name);
  return top === undefined ? translatableText('Unknown code') : translatableText('Code in {0}', baseName(top.location.file));
}

function adviceFor(top: StallFrame | undefined): Pick<Found, 'suggestion'> {
  if (!top?.callee.endsWith('Sync')) return {};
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
    return servers.map(({ location }) => ({ location, message: translatableText('This server could not answer meanwhile') }));
  }
  const wait = taskKinds[tasks.kind[task]] === 'timer' ? awaitBehind(trace, task, spans.endNs.at(stall)) : -1;
  const name = capitalizedFunctionName(strings[tasks.name[wait < 0 ? task : waits.task[wait]]]);
  const location = sourceLocation(trace, wait < 0 ? tasks.source[task] : waits.source[wait])!;
  return [{ location, message: translatableText('{0} had to wait here', name) }];
}
