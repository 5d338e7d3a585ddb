// Builds the history of a task, one line per step, and words events.

import { waitLength } from '../../analysis/time/selfTime.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { durationOf } from '../../layout/tracks/track.ts';
import type { EventIndex, SliceIndex, TaskIndex, WaitIndex } from '../../model/trace/indexes.ts';
import { historyOf } from '../../model/trace/taskHistory.ts';
import { eventKinds, outcomes, waitReasons } from '../../model/vocabulary.ts';
import type { Detail, Phrase } from '../../protocol/timelineSource.ts';
import { formatCount, formatDuration } from '../../text/format.ts';
import { t, translatable } from '../../text/translate.ts';
import { sourcePhrases, taskName, taskPhrase } from '../labels.ts';
import { translatePhrases } from '../translatePhrases.ts';
import { messagePhrase, receivedMessage } from './messageLabel.ts';
import { waitTargetPhrases } from './waitTarget.ts';

type History = Detail['history'];
type Line = History['lines'][number];

/** Maximum number of lines. Longer histories show only their first and last lines. */
export const maxHistoryLines = 120;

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
