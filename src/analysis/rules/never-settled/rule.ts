// The rule `never-settled`: calls, callbacks and streams that wait for something that did not happen.

import { isDetached, isStop } from '../../../model/contract/launch.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { ThreadIndex } from '../../../model/trace/indexes.ts';
import { programThreadOf, programThreadsOf, runOf } from '../../../model/trace/runs.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import type { Nanoseconds } from '../../../model/units.ts';
import { driverOf } from '../../drivers.ts';
import { runLengthOfFinding, threadOfEvidence } from '../../findings/evidenceTime.ts';
import { capitalizedFunctionName, type Found, functionName, type Rule } from '../../findings/rule.ts';
import { withCause } from '../../hangs/describeCause.ts';
import { describeChains } from '../../hangs/describeChains.ts';
import { describeObstacles } from '../../hangs/describeObstacles.ts';
import { describeOpenRequests } from '../../hangs/describeOpenRequests.ts';
import { describeSkips } from '../../hangs/describeSkips.ts';
import { describeAwaited, describeUnsettled, waitsForDriver } from '../../hangs/describeUnsettled.ts';
import { findUnsettled, type Unsettled } from '../../hangs/findUnsettled.ts';
import { describeReturnedHandlers } from '../../hangs/returnedHandlers.ts';
import { mergeAlike } from '../../waitGraph/describeWaits.ts';
import { waitGraphOf } from '../../waitGraph/waitGraph.ts';

export const neverSettled: Rule = {
  name: 'never-settled',
  question: 'Which async calls never finished?',
  help: [
    'An async function was still waiting when the program ended or its test timed out, so the code after this `await` never ran. The related locations show where the promise was created, and then who waits because of it, the nearest first. The same goes for a callback of `then` or `finally` that never ran, and for a generator that its scheduler did not resume at a `yield`.',
    'Call `resolve`, `reject` or the callback on every path, also after an error. Add a listener before its event can be emitted, and read each stream to its end.',
    'Every call that is left waiting is in the report. It is a finding if the program needed it to end, as in a loop that counts toward its end: a consumer wants three items and gets two. If the program may have gone on without it, as without an idle consumer or the loser of a `Promise.race`, its line is under [what is left](docs/guides/hangs-and-leaks.md#what-is-left). In a program that was stopped, a finding needs a wait of at least a second, and is information.',
    'The finding names these causes: a path that calls neither `resolve` nor `reject`, an event that was emitted before the listener was added, a worker or child process that failed or called `process.exit` before it replied, a child process whose stdin stays open, and a handler that does not respond. A handler is a function with the parameters `req` and `res`, or one that is passed to a router or to `createServer`. For other shapes, such as the methods of a controller, the finding names the last async function of the request, if that has returned. Such a finding is only information, because the function may have kept the response for a long poll.',
    'If the wait closes a pool, as `await pool.end()` does, the finding shows up to three lines that requested connections from it, the latest first. It does not know which of them was not released.',
    'Two causes are reported even if no `await` shows the wait. One is a `return`, `throw`, `catch` or branch that skipped a completion callback. A completion callback is the last parameter of a function, such as `done` in `save(item, done)`, if the function ignores its result and somewhere calls it without an error. A path that depends only on the state of the program, such as `if (this.closed) return`, does not count, and neither does middleware that responds by itself. Under a debugger, these paths are not followed.',
    'The other is a stream that has stopped: nothing reads its output, or its write function did not call back. That works for the streams of Node.js, `readable-stream` and `through2`; an unread output also for `streamx`, `minipass` and web streams. The finding is at the line that pipes into the stream, creates it or listens for its end. If a parser such as `busboy` has emitted a stream that nothing reads, it is at the listener that got that stream. A stream that was read in part is not reported.',
    'A `then` has no call that waits. On an event or on the promise of a library, a single one is reported only if nothing ran after it, so `lastValueFrom(source).then(…)` can be missed where an `await` is reported. For the promise of a library, the finding names the call whose result was used.',
    'In a trace that was saved while the program ran, the rule reports the requests that had been without a response for at least a second. A long poll may be meant to stay open.',
  ].join('\n\n'),
  severity: 'warning',
  headlines: {
    wait: (finding, trace) =>
      finding.name === ''
        ? null
        : translatableText('Stopped after {0}, while {1} was still waiting', runLengthOfFinding(trace, finding), finding.name),
  },
  suggestion: translatableText('Make sure that the wait always ends, also after an error.'),
  find(trace) {
    const waits = findUnsettled(trace).flatMap((each) =>
      each.ending === 'exitedEarly' || each.ending === 'running' ? [] : [withCause(trace, each, describe(trace, each))],
    );
    const causes = describeSkips(trace, 'never-settled').concat(describeObstacles(trace, 'never-settled'), describeReturnedHandlers(trace));
    const runOfFound = ({ evidence }: Found): ThreadIndex => programThreadOf(trace, threadOfEvidence(trace, evidence[0]));
    const explained = new Set(causes.map(runOfFound));
    const isAllExplained = explained.size === programThreadsOf(trace).length;
    const chains = isAllExplained ? [] : describeChains(trace).filter((found) => !explained.has(runOfFound(found)));
    return mergeAlike(causes.concat(waits, chains)).concat(describeOpenRequests(trace));
  },
};

function describe(trace: Trace, unsettled: Unsettled): Found {
  const found = describeUnsettled(trace, unsettled);
  const awaited = describeAwaited(trace, unsettled);
  const { threads, waits } = trace;
  const graph = waitGraphOf(trace);
  // The user's scheduler may have stopped on purpose, as a simulation does at its time limit.
  const mayBeMeant =
    unsettled.ending === 'finished' &&
    waitsForDriver(trace, unsettled) &&
    driverOf(trace, graph.taskOf(unsettled.waiting[0])) === 'scheduler';
  if (unsettled.ending !== 'stopped')
    return { ...found, severity: mayBeMeant ? 'information' : 'warning', message: neverSettledText(found, awaited) };
  const ns = unsettled.waiting.reduce(
    (longest, node) => Math.max(longest, threads[graph.threadOf(node)].endNs - waits.startNs.at(graph.waitOf(node))),
    0,
  );
  return {
    ...found,
    severity: 'information',
    message: stillWaitingText(found, awaited, ns, describeEnd(runOf(trace, graph.threadOf(unsettled.waiting[0])))),
  };
}

function describeEnd({ ended }: Trace['header']): TranslatableText {
  const hasFailed = ended !== null && !isDetached(ended) && ended.code !== 0 && !isStop(ended);
  return hasFailed ? translatableText('when the program failed') : translatableText('when the program was stopped');
}

function neverSettledText({ name, count }: Pick<Found, 'name' | 'count'>, awaited: TranslatableText | null): TranslatableText {
  if (awaited !== null)
    return count === 1
      ? translatableText('{0} never settled: it was still waiting for {1}.', capitalizedFunctionName(name), awaited)
      : translatableText('{2} calls of {0} never settled: they were still waiting for {1}.', functionName(name), awaited, { count });
  return count === 1
    ? translatableText('{0} never settled: it was still waiting when the program ended.', capitalizedFunctionName(name))
    : translatableText('{1} calls of {0} never settled: they were still waiting when the program ended.', functionName(name), { count });
}

/** For a program that was stopped or has failed, so that the wait might have ended later. */
function stillWaitingText(
  { name, count }: Pick<Found, 'name' | 'count'>,
  awaited: TranslatableText | null,
  ns: Nanoseconds,
  end: TranslatableText,
): TranslatableText {
  if (awaited !== null)
    return translatableText('{0} had been waiting {1} for {2} {3}.', capitalizedFunctionName(name), { ns }, awaited, end);
  return count === 1
    ? translatableText('{0} had been waiting for {1} {2}.', capitalizedFunctionName(name), { ns }, end)
    : translatableText('{2} calls of {0} had been waiting for up to {1} {3}.', functionName(name), { ns }, { count }, end);
}
