// The rule `late-listener`: a loop or a listener that began after its events had been emitted.

import { functionCodes, reasonCode } from '../../../model/codes.ts';
import { unsettledExitCode } from '../../../model/contract/launch.ts';
import { type TranslatableText, translatableText } from '../../../model/texts/translatableText.ts';
import type { TaskIndex, WaitIndex } from '../../../model/trace/indexes.ts';
import { factsAt, sourceLocation } from '../../../model/trace/sourceLocation.ts';
import { lastSliceBy, waitsOf } from '../../../model/trace/taskHistory.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { findAncestor } from '../../ancestors.ts';
import { findingId, relatedAt } from '../../findings/finding.ts';
import { isProvokedByTest } from '../../findings/provoked.ts';
import type { Found, Rule } from '../../findings/rule.ts';
import { duration, type Thresholds } from '../../findings/threshold.ts';
import { lateListenerAdvice } from '../../hangs/describeCause.ts';
import { findChains } from '../../hangs/findChains.ts';
import { findUnsettled } from '../../hangs/findUnsettled.ts';
import { type LateListener, missedEventOf, waitDuring } from '../../hangs/missedEvents.ts';
import { observationsOf } from '../../observations.ts';
import { reachesEnd } from '../../traceEnd.ts';
import { mergeAlike, nameOfTask, placeOf } from '../../waitGraph/describeWaits.ts';

const thresholds: Thresholds<'maxHandOverNs'> = {
  maxHandOverNs: duration(
    20e6,
    'If nothing else links an emitter to a handler, the handler must be called within this time after its creation. An older emitter is probably shared, and its earlier events were meant for others.',
  ),
};

/** Streams emit these whether or not anybody cares, and a listener wants only the next one. */
const signal = /^(?:drain|readable|pause|resume|prefinish|pipe|unpipe|timeout|error)$/;
/** Each of these has a content that comes only once. */
const content = /^(?:line|data|message)$/;

export const lateListener: Rule = {
  name: 'late-listener',
  question: 'Which events came before their listener?',
  help: [
    'An event emitter does not keep its events. If a function creates or receives one, awaits something else, and only then adds a listener or starts a `for await` loop, the events in between are lost. The finding is at that `await`, and says how many they were. If a callback adds the listener of `line`, `data` or `message`, the finding is at its timer or `then`, or else at the listener. If the source has closed meanwhile, the loop never ends. The rule also reports a listener of an event that comes only once, such as `exit` or `end`, if that had passed.',
    'Add the listener or start the loop right after the emitter is created, or create the emitter after the `await`.',
    `The rule sees every \`EventEmitter\`, but no \`EventTarget\`. It counts only listeners that your code adds itself. If a library overrides \`on\`, they count only if that method does nothing but call \`super.on\`, as on a socket of a Socket.IO server. The rule needs level \`full\` and no debugger. The call of a handler must follow from the callback that created its emitter, as for a new connection, or come within ${thresholds.maxHandOverNs.text} of the creation. Lost events other than \`line\`, \`data\` and \`message\` may be unwanted, and are information. An \`await\` that hangs because of a missed event is reported by [never-settled](never-settled.md).`,
  ].join('\n\n'),
  severity: 'error',
  thresholds,
  needs: 'level full',
  suggestion: lateListenerAdvice,
  find(trace) {
    const late = observationsOf(trace, 'lateListener').filter(
      ({ isDirect, event, source, task, timeNs }) =>
        isDirect && source !== 0 && !signal.test(event) && !isProvokedByTest(trace, trace.tasks.thread[task], timeNs),
    );
    if (late.length === 0) return [];
    const waits = [
      ...findUnsettled(trace).filter(({ event }) => event !== ''),
      ...findChains(trace).map((chain) => ({ ...chain, event: '' })),
    ];
    const awaited = new Set(waits.map(({ promise, event }) => promise && missedEventOf(trace, promise, event)));
    // A loop adds several listeners.
    const groups = Map.groupBy(late, ({ task, source }) => `${task} ${placeOf(trace, source)}`).values();
    return mergeAlike([...groups].flatMap((group) => (group.some((each) => awaited.has(each)) ? [] : describe(trace, group))));
  },
};

function describe(trace: Trace, group: readonly LateListener[]): readonly Found[] {
  const { tasks, waits, threads } = trace;
  const lost = group.filter(({ missed }) => missed > 0);
  const listener = lost.find(({ isFinal }) => !isFinal) ?? lost.at(0) ?? group[0];
  const { task, source, timeNs, event, isFinal } = listener;
  const next: WaitIndex = waitsOf(trace, task).find((wait) => waits.startNs.at(wait) >= timeNs || !(waits.endNs.at(wait) <= timeNs)) ?? -1;
  const isHere = next >= 0 && placeOf(trace, waits.source[next]) === placeOf(trace, source);
  const isLoop = isHere && waits.reason[next] === reasonCode['for await'];
  const waited = waitDuring(trace, listener);
  const during = functionCodes.has(tasks.kind[task]) ? waited : -1;
  const callback = during < 0 && (waited >= 0 || content.test(event)) ? callbackDuring(trace, listener) : -1;
  const isOwn = callback >= 0 || (during >= 0 && isHandedOver(trace, listener));
  // Code that awaits the next event does not want the earlier ones.
  const wantsNext = next >= 0 && !isLoop && (isHere || factsAt(trace, waits.source[next]).event === event);
  const hangs =
    isLoop &&
    reachesEnd(trace, tasks.thread[task]) &&
    Number.isNaN(waits.endNs.at(next)) &&
    group.some((each) => each.isFinal || each.event === 'close');
  const isLost = lost.length > 0 && (isFinal || (isOwn && !wantsNext) || (isLoop && content.test(event)));
  if (!isLost && !hangs) return [];
  const isHarmful = hangs || isFinal || content.test(event);
  const location = sourceLocation(trace, waits.source[during] ?? (tasks.source[callback] || source));
  const name = nameOfTask(trace, task);
  const what = isLoop
    ? translatableText('the loop at {0}', placeOf(trace, source))
    : translatableText('the listener at {0}', placeOf(trace, source));
  return [
    {
      id: findingId('lateListener', location, name),
      severity: hangs && threads[tasks.thread[task]].exitCode === unsettledExitCode ? 'error' : isHarmful ? 'warning' : 'information',
      name,
      location,
      count: 1,
      evidence: [during < 0 ? { kind: 'task', index: task } : { kind: 'wait', index: during }],
      explains: hangs ? [{ kind: 'wait', index: next }] : [],
      message: messageOf(listener, what, during >= 0, hangs),
      suggestion:
        during < 0
          ? lateListenerAdvice
          : translatableText('Start to listen before this await, or create the source of the events after it.'),
      related: relatedAt(
        trace,
        during < 0 && location?.line === trace.sources.line[source] ? 0 : source,
        translatableText('The listener was added here'),
      ),
    },
  ];
}

/** Whether the emitter is new to the listening function, or the callback that has created it has also led to that call. */
function isHandedOver(trace: Trace, { task, createdNs }: LateListener): boolean {
  const { tasks, slices } = trace;
  if (createdNs >= tasks.createdNs.at(task) - thresholds.maxHandOverNs.value) return true;
  const startOfCreator = (at: TaskIndex): number => slices.startNs.at(lastSliceBy(trace, tasks.parent[at], tasks.createdNs.at(at)));
  const at = findAncestor(trace, task, (each) => tasks.parent[each] >= 0 && startOfCreator(each) <= createdNs);
  // What top-level code or an async function creates is often shared by all later calls.
  return at >= 0 && tasks.createdNs.at(at) >= createdNs && !functionCodes.has(tasks.kind[tasks.parent[at]]);
}

/** The callback that leads to the listener, if it was scheduled when the emitter was new, and before the first event; otherwise −1. */
function callbackDuring(trace: Trace, { task, createdNs, firstNs }: LateListener): TaskIndex {
  const { tasks } = trace;
  const at = findAncestor(trace, task, (each) => functionCodes.has(tasks.kind[each]) || tasks.createdNs.at(each) <= firstNs);
  return at >= 0 && !functionCodes.has(tasks.kind[at]) && Math.abs(tasks.createdNs.at(at) - createdNs) <= thresholds.maxHandOverNs.value
    ? at
    : -1;
}

function messageOf({ missed, event }: LateListener, what: TranslatableText, isDuringAwait: boolean, hangs: boolean): TranslatableText {
  const events =
    missed <= 1 ? translatableText('the event "{0}"', event || '?') : translatableText('{0} "{1}" events', { count: missed }, event || '?');
  if (hangs && isDuringAwait)
    return translatableText('Because of this await, {0} began too late: it missed {1}, and never ends.', what, events);
  return isDuringAwait
    ? translatableText('Because of this await, {0} began too late, and missed {1}.', what, events)
    : translatableText('Nothing listened before {0}, so it missed {1}.', what, events);
}
