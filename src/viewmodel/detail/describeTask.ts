// Describes a task, a slice or a wait.

import { readyLength } from '../../analysis/account/readiness.ts';
import { waitBefore } from '../../analysis/blocks/blocks.ts';
import { canPredictQuickly, savingIfHalved, waitsAtLine } from '../../analysis/path/whatIf.ts';
import { peerName } from '../../analysis/peerNames.ts';
import { unheldTime } from '../../analysis/time/heldTime.ts';
import { waitLength } from '../../analysis/time/selfTime.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { durationOf } from '../../layout/tracks/track.ts';
import type { EventIndex, MessageIndex, SliceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { openWaitOf, slicesOf, taskEnd, waitsOf } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { outcomes, waitReasons } from '../../model/vocabulary.ts';
import type { Detail, Phrase } from '../../protocol/timelineSource.ts';
import { formatCount, formatDuration, formatInstant } from '../../text/format.ts';
import { t, translatable, translateCount } from '../../text/translate.ts';
import { historyOfWait } from '../causes/causesOf.ts';
import { taskKindLabel } from '../kindLabels.ts';
import { sourcePhrases, taskName, taskPhrase, taskTitle, threadPhrase } from '../labels.ts';
import { receivingTask } from '../swimLanes/callArrows.ts';
import { translatePhrases } from '../translatePhrases.ts';
import { errorFactsOfTask } from './describeErrors.ts';
import { describePause } from './describePause.ts';
import { type Description, fact, sourceOrTask } from './description.ts';
import { historyOfTask } from './history.ts';
import { eventsOfSlice, messagesOfTask, type SliceEvents } from './sliceEvents.ts';
import { stateFacts } from './stateFacts.ts';
import { describeWaitTarget, isDebuggerWait } from './waitTarget.ts';

type Facts = Detail['facts'][number][];

export function describeTask(index: TraceIndex, task: TaskIndex): Description {
  const { tasks } = index.trace;
  return {
    title: taskTitle(index, task),
    kind: taskKindLabel(tasks.kind[task]),
    source: sourceOrTask(index.trace, 0, task),
    // The first one links to the task itself.
    facts: taskFacts(index, task).slice(1),
    history: historyOfTask(index, task),
    messages: messagesOfTask(index, task),
  };
}

export function describeSlice(index: TraceIndex, slice: SliceIndex): Description {
  const { slices, tasks, waits } = index.trace;
  const task = slices.task[slice];
  const parts = slicesOf(index.trace, task);
  const sliceEvents = eventsOfSlice(index, slice);
  const before = waitBefore(index.trace, slice);
  const facts: Facts = [
    {
      name: t('this part'),
      value: [
        { text: t('{0}, starting at {1}', formatDuration(durationOf(index.slices, slice)), formatInstant(slices.startNs.at(slice))) },
        ...(before < 0 ? [] : sourcePhrases(index.trace, waits.source[before])),
      ],
    },
    ...stateFacts(index.trace, tasks.thread[task], slices.startNs.at(slice), slices.startNs.at(slice) + durationOf(index.slices, slice)),
    ...messageFacts(index, sliceEvents),
    ...taskFacts(index, task),
  ];
  return {
    title: taskTitle(index, task, slice),
    kind: t('running, part {0} of {1}', formatCount(parts.indexOf(slice) + 1), formatCount(parts.length)),
    // The slice continues after the `await` that precedes it.
    source: sourceOrTask(index.trace, before < 0 ? 0 : waits.source[before], task),
    facts,
    history: before < 0 ? historyOfTask(index, task) : historyOfWait(index, before),
    messages: sliceEvents.messages,
  };
}

export function describeWait(index: TraceIndex, wait: WaitIndex): Description {
  const { waits, events } = index.trace;
  const task = waits.task[wait];
  const open = Number.isNaN(waits.endNs.at(wait));
  if (waitReasons[waits.reason[wait]] === 'debugger') {
    const fromNs = waits.startNs.at(wait);
    return describePause(index, index.trace.tasks.thread[task], task, fromNs, fromNs + durationOf(index.waits, wait));
  }
  const ready = readyLength(index.trace, wait);
  const durationNs = waitLength(index.trace, wait);
  const duration = formatDuration(durationNs);
  const facts: Facts = [
    { name: open ? t('waiting') : t('waited'), value: describeWaitTarget(index, wait) },
    fact(t('from'), formatInstant(waits.startNs.at(wait), durationNs)),
    fact(t('until'), open ? t('the end of the trace') : formatInstant(waits.endNs.at(wait), durationNs)),
  ];
  if (ready > 0) facts.push(fact(t('ready'), formatDuration(ready)));
  facts.push(...whatIfFacts(index.trace, wait), ...taskFacts(index, task));
  const woken = waits.wokenBy[wait];
  return {
    title: open ? t('{0} has been waiting {1}', taskName(index, task), duration) : t('{0} waited {1}', taskName(index, task), duration),
    kind: t('wait'),
    source: sourceOrTask(index.trace, waits.source[wait], task),
    facts,
    history: historyOfWait(index, wait),
    messages: woken < 0 || events.task[woken] < 0 ? [] : messagesOfTask(index, events.task[woken]),
  };
}

function taskFacts(index: TraceIndex, task: TaskIndex): Facts {
  const { trace } = index;
  const { tasks } = trace;
  const facts: Facts = [{ name: t('task'), value: [taskPhrase(index, task), { text: ` · ${taskKindLabel(tasks.kind[task])}` }] }];
  const source = sourcePhrases(trace, tasks.source[task], '');
  if (source.length > 0) facts.push({ name: t('source'), value: source });
  facts.push({ name: t('thread'), value: [threadPhrase(trace, tasks.thread[task])] });
  facts.push(fact(t('ran'), ranText(index, task)), fact(t('all waits'), waitedText(index, task)));
  facts.push(fact(t('lifetime'), livedText(index, task)), fact(t('outcome'), t(outcomes[tasks.outcome[task]])));
  facts.push(...errorFactsOfTask(trace, task));
  if (tasks.parent[task] >= 0) facts.push({ name: t('created by'), value: [taskPhrase(index, tasks.parent[task])] });
  const open = openWaitOf(trace, task);
  if (open >= 0) facts.push({ name: isDebuggerWait(index, open) ? t('paused') : t('waiting'), value: describeWaitTarget(index, open) });
  return facts;
}

function ranText(index: TraceIndex, task: TaskIndex): string {
  const own = slicesOf(index.trace, task);
  const ran = own.reduce((sum: number, slice) => sum + durationOf(index.slices, slice), 0);
  return t('{0} in {1}', formatDuration(ran), translateCount(own.length, 'part', 'parts'));
}

function waitedText(index: TraceIndex, task: TaskIndex): string {
  let waited = 0;
  let ready = 0;
  for (const wait of waitsOf(index.trace, task)) {
    waited += waitLength(index.trace, wait);
    ready += readyLength(index.trace, wait);
  }
  return ready > 0 ? t('{0}, including {1} ready', formatDuration(waited), formatDuration(ready)) : formatDuration(waited);
}

function livedText(index: TraceIndex, task: TaskIndex): string {
  const start = index.trace.tasks.createdNs.at(task);
  const end =
    index.trace.tasks.outcome[task] === pending
      ? runOf(index.trace, index.trace.tasks.thread[task]).durationNs
      : taskEnd(index.trace, task);
  const livedNs = unheldTime(index.trace, index.trace.tasks.thread[task], start, end);
  return t('{0}, starting at {1}', formatDuration(livedNs), formatInstant(start));
}

const pending = outcomes.indexOf('pending');

function messageFacts(index: TraceIndex, sliceEvents: SliceEvents): Facts {
  const list = (name: string, messages: readonly MessageIndex[], phrases: (message: MessageIndex) => Phrase[]): Facts =>
    messages.slice(0, maxListed).map((message) => ({ name, value: phrases(message) }));
  const { trace } = index;
  const end = (message: MessageIndex, event: EventIndex, sentence: string): Phrase[] => {
    const text = trace.strings[trace.messages.name[message]] || t('message');
    const link: Phrase = { text, select: { kind: 'message', index: message } };
    if (event < 0) return translatePhrases(sentence, link, peerName(trace, trace.messages.peer[message]) || t('an untraced peer'));
    const task = event === trace.messages.receive[message] ? receivingTask(index, message) : trace.events.task[event];
    return translatePhrases(sentence, link, task >= 0 ? taskPhrase(index, task) : t('another thread'));
  };
  return [
    ...list(t('received'), sliceEvents.received, (message) => end(message, trace.messages.send[message], translatable('{0} from {1}'))),
    ...list(t('sent'), sliceEvents.sent, (message) => end(message, trace.messages.receive[message], translatable('{0} to {1}'))),
  ];
}

/** Maximum number of sent and of received messages to list. */
const maxListed = 5;

/** Predictions are not more exact than this. */
const minNs = 1e6;

/**
 * Says in the details of a wait what shortening it would gain.
 * Empty for a short or open wait, and if the trace allows no quick prediction.
 */
function whatIfFacts(trace: Trace, wait: WaitIndex): Detail['facts'] {
  const { waits } = trace;
  const thread = trace.tasks.thread[waits.task[wait]];
  if (!(waits.endNs.at(wait) - waits.startNs.at(wait) >= 2 * minNs) || !canPredictQuickly(trace, thread)) return [];
  const location = sourceLocation(trace, waits.source[wait]);
  const atLine = location === null ? [] : waitsAtLine(trace, location);
  const effectOf = (halved: readonly WaitIndex[]): string => {
    const savedNs = savingIfHalved(trace, halved, thread);
    if (savedNs === null) return t('the effect is unknown');
    return savedNs < minNs ? t('the run would end no earlier') : t('the run would end {0} earlier', formatDuration(savedNs));
  };
  const own = effectOf([wait]);
  const text = atLine.length < 2 ? own : t('{0}; with all {1} waits at this line, {2}', own, formatCount(atLine.length), effectOf(atLine));
  return [fact(t('if half as long'), text)];
}
