// Builds the history of a task and the chain of causes of a wait, one line per step.

import { readyFrom, readyLength } from '../../analysis/account/readiness.ts';
import { type CauseHop, findWaitCauses } from '../../analysis/blocks/waitCauses.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { waitLength } from '../../analysis/time/selfTime.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { durationOf } from '../../layout/tracks/track.ts';
import { taskTraits } from '../../model/kinds/taskKinds.ts';
import type { EventIndex, SliceIndex, TaskIndex, ThreadIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { runOf } from '../../model/trace/runs.ts';
import { historyOf } from '../../model/trace/taskHistory.ts';
import { threadOfEvent } from '../../model/trace/threadEvents.ts';
import { type EventKind, eventKinds, outcomes, taskKinds, waitReasons } from '../../model/vocabulary.ts';
import type { Detail, Phrase } from '../../protocol/timelineSource.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';
import { describeDelay } from '../busyText.ts';
import { otherThread, sourcePhrases, taskName, taskPhrase } from '../labels.ts';
import { translatePhrases } from '../translatePhrases.ts';
import { messagePhrase, receivedMessage } from './messageLabel.ts';
import { isDebuggerWait, waitTargetPhrases } from './waitTarget.ts';

type History = Detail['history'];
type Line = History['lines'][number];

/** Maximum number of lines. Longer histories show only their first and last lines. */
const maxHistoryLines = 120;

/** Lists the slices and waits of a task. Times are relative to its creation. */
export function historyOfTask(index: TraceIndex, task: TaskIndex): History {
  const { slices, waits, tasks } = index.trace;
  const createdNs = index.trace.tasks.createdNs.at(task);
  const line = (at: number, text: readonly Phrase[]): Line => ({ time: `+${formatDuration(at - createdNs)}`, text });
  const steps = historyOf(index.trace, task);
  const skipped = Math.max(0, steps.length - maxHistoryLines);
  const lines = Array.from({ length: steps.length - skipped }, (_, at) => steps.at(at < maxHistoryLines / 2 ? at : at + skipped))
    .filter((step) => step !== undefined)
    .map((step) =>
      step.kind === 'slice'
        ? line(slices.startNs.at(step.index), ranPhrases(index, step.index))
        : line(waits.startNs.at(step.index), waitPhrases(index, step.index)),
    );
  if (skipped > 0) lines.splice(maxHistoryLines / 2, 0, { time: '', text: [{ text: t('… {0} more', formatCount(skipped)) }] });
  if (tasks.settledNs.at(task) >= 0) lines.push(line(tasks.settledNs.at(task), [{ text: t(outcomes[tasks.outcome[task]]) }]));
  return { title: t('History of {0}', taskName(index, task)), lines };
}

function ranPhrases(index: TraceIndex, slice: SliceIndex): Phrase[] {
  return [{ text: t('ran {0}', formatDuration(durationOf(index.slices, slice))), select: { kind: 'slice', index: slice } }];
}

function waitPhrases(index: TraceIndex, wait: WaitIndex): Phrase[] {
  const { waits } = index.trace;
  if (waitReasons[waits.reason[wait]] === 'debugger') return [{ text: t('paused in the debugger'), select: { kind: 'wait', index: wait } }];
  const duration = formatDuration(waitLength(index.trace, wait));
  const text = Number.isNaN(waits.endNs.at(wait)) ? t('waiting {0}', duration) : t('waited {0}', duration);
  const own: Phrase = { text, select: { kind: 'wait', index: wait } };
  return [own, { text: ' ' }, ...waitTargetPhrases(index, wait), ...sourcePhrases(index.trace, waits.source[wait])];
}

/**
 * Lists the causes of a wait, latest first. Lines of waits show their duration; lines of events in another thread show how long before the
 * end of the wait they occurred.
 */
export function historyOfWait(index: TraceIndex, wait: WaitIndex): History {
  const { waits, tasks } = index.trace;
  const isPause = isDebuggerWait(index, wait);
  const readyNs = readyFrom(index.trace, wait);
  const ready = readyLength(index.trace, wait);
  const duration = isPause ? '' : formatDuration(waitLength(index.trace, wait) - ready);
  const open = Number.isNaN(waits.endNs.at(wait));
  const lines: Line[] = [
    {
      time: duration,
      text: [
        ...(isPause
          ? [{ text: t('paused in the debugger') }]
          : translatePhrases(open ? translatable('waiting {0}') : translatable('waited {0}'), waitTargetPhrases(index, wait))),
        ...sourcePhrases(index.trace, waits.source[wait]),
      ],
    },
  ];
  let thread = tasks.thread[waits.task[wait]];
  if (ready > 0) {
    const delay = describeDelay(index.trace, thread, readyNs, readyNs + ready);
    const text = delay === null ? t('ready, but not yet resumed') : t('ready, but its thread {0}', delay);
    lines.push({ time: formatDuration(ready), text: [{ text }] });
  }
  const end = open ? runOf(index.trace, thread).durationNs : waits.endNs.at(wait);
  const hops = findWaitCauses(index.trace, wait).filter((hop) => !isInternalStep(index, hop, waitLength(index.trace, wait)));
  for (const hop of hops) {
    const time =
      hop.kind === 'wait'
        ? formatDuration(waitLength(index.trace, hop.wait) - readyLength(index.trace, hop.wait))
        : hop.otherThread
          ? t('{0} earlier', formatDuration(end - hop.timeNs))
          : '';
    lines.push({ time, text: hopPhrases(index, hop, thread) });
    if (hop.kind === 'event') thread = threadOfEvent(index.trace, hop.event);
  }
  if (lines.length === 1 && waits.wokenBy[wait] < 0)
    lines.push({ time: '', text: [{ text: open ? t('still waiting') : unrecordedEnd(index) }] });
  return { title: t('All steps of the wait'), lines };
}

function unrecordedEnd({ trace }: TraceIndex): string {
  return !traceHas(trace, 'level full') ? t('the cause is recorded only at the full level') : t('the cause was not recorded');
}

/** Waits of ticks and microtasks are listed only if they take at least this fraction of the whole wait. */
const minListedFraction = 0.05;

/** Whether a step only passes on a result: a promise reaction, tick or microtask without a location in user code. */
function isInternalStep(index: TraceIndex, hop: CauseHop, wholeNs: number): boolean {
  const { tasks, events } = index.trace;
  if (hop.task < 0 || tasks.source[hop.task] !== 0 || taskTraits[taskKinds[tasks.kind[hop.task]]].role !== 'job') return false;
  if (hop.kind === 'wait') return taskKinds[tasks.kind[hop.task]] === 'promise' || hop.durationNs < wholeNs * minListedFraction;
  return !hop.otherThread && !messageEvents.has(eventKinds[events.kind[hop.event]]);
}

const messageEvents: ReadonlySet<EventKind> = new Set(['send', 'receive']);

function hopPhrases(index: TraceIndex, hop: CauseHop, thread: ThreadIndex): Phrase[] {
  const { trace } = index;
  if (hop.kind === 'wait') {
    return [
      ...translatePhrases(
        '{0} {1} {2}',
        taskPhrase(index, hop.task),
        { text: t('waited'), select: { kind: 'wait', index: hop.wait } },
        waitTargetPhrases(index, hop.wait),
      ),
      ...sourcePhrases(trace, hop.source),
    ];
  }
  return [...eventPhrases(index, hop.event), ...otherThread(trace, hop.event, thread), ...sourcePhrases(trace, hop.source)];
}

/** Describes an event as a clause: `fetchPage #3 fulfilled`, `the response 200 arrived`. */
export function eventPhrases(index: TraceIndex, event: EventIndex, sent: number = index.messages.sentBy(event)[0] ?? -1): Phrase[] {
  const { events, strings, tasks } = index.trace;
  const task = events.task[event];
  const subject: Phrase = task >= 0 ? taskPhrase(index, task) : { text: t('the runtime') };
  const name = strings[events.name[event]];
  const message = sent >= 0 ? sent : receivedMessage(index, event);
  const what: Phrase =
    message >= 0 ? messagePhrase(index, message, sent >= 0 ? 'sender' : 'receiver') : { text: name === '' ? t('a message') : name };
  switch (eventKinds[events.kind[event]]) {
    case 'settle':
      return [
        subject,
        { text: ` ${t(task >= 0 && tasks.settleEvent[task] === event ? outcomes[tasks.outcome[task]] : translatable('settled'))}` },
      ];
    case 'send':
      return translatePhrases('{0} sent {1}', subject, what);
    case 'receive':
      return translatePhrases('{0} arrived', what);
    case 'create':
      return translatePhrases('{0} was created', subject);
    case 'wake':
      return translatePhrases('{0} ran', subject);
    case 'block':
      return translatePhrases('{0} started waiting', subject);
    case 'spawn':
      return translatePhrases('{0} started {1}', subject, name || t('a thread'));
    case 'start':
      return [{ text: t('the thread started') }];
    case 'exit':
      return [{ text: t('the thread ended') }];
    case 'join':
      return translatePhrases('{0} received the exit event of {1}', subject, name || t('a thread'));
    case 'acquire':
      return translatePhrases('{0} got the lock', subject);
    case 'release':
      return translatePhrases('{0} released the lock', subject);
    case 'abort':
      return translatePhrases('{0} aborted', subject);
    case 'mark':
      return translatePhrases('{0} set the mark {1}', subject, name);
  }
}
