// Answers a view's question about a value, with the places of the steps on the timeline.

import { errorAtLine } from '../../analysis/errors/errorAtLine.ts';
import type { Finding } from '../../analysis/findings/finding.ts';
import { askWhy, type Question } from '../../analysis/origins/askWhy.ts';
import { historyOfObject } from '../../analysis/origins/objectHistory.ts';
import type { Origin, Story } from '../../analysis/origins/origin.ts';
import { findingOfStory, messageWithProof } from '../../analysis/origins/wording/wordAnomaly.ts';
import { type ValueLog, valueLogOf } from '../../analysis/values/valueLog.ts';
import { translatableText } from '../../model/texts/translatableText.ts';
import type { EventIndex } from '../../model/trace/indexes.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { ValuePoint, WhyAnswer, WhyQuestion, WhyStep, WhyStory } from '../../protocol/values.ts';
import { t, translateText } from '../../text/translate.ts';
import { lanePoint } from '../causes/lanePoint.ts';
import { checkSelection } from '../checkSelection.ts';
import type { OpenTrace } from '../openTrace.ts';
import { hasHistory, isLoaded, showValue } from './callValues.ts';
import { findOutput } from './symptoms.ts';

type Content = Omit<WhyAnswer, 'numbering'>;

/** Where nothing is known, the answer has no steps, and its note says why. */
export function answerWhy(open: OpenTrace, question: WhyQuestion, findings: readonly Finding[]): WhyAnswer {
  const content = contentOf(open, question, findings);
  // Without a title, the line may have moved since the run.
  const isAboutLine = question.kind === 'line' && content.title !== '';
  const error = isAboutLine ? errorAtLine(open.index.trace, (file) => question.files.includes(file), question.line) : null;
  const title = error === null ? content.title : `${translateText(error.message)} · ${content.title}`;
  return { numbering: open.origin.numbering, ...content, title };
}

function contentOf(open: OpenTrace, question: WhyQuestion, findings: readonly Finding[]): Content {
  const log = valueLogOf(open.index.trace);
  if (log === null) return unanswered(t('This trace has no values.'));
  if ('row' in question && !isLoaded(open, question)) return unanswered(t('This value is in a part of the run that is no longer loaded.'));
  if (question.kind === 'history') return historyOf(log, question.row);
  if (question.kind === 'line' && question.files.some((file) => (log.recorded.files.get(file) ?? question.key) !== question.key))
    return unanswered(t('This file has changed since the run, so its lines may have moved.'));
  const asked = questionOf(log, question);
  if (asked === null && question.kind === 'output') return unanswered(t('The trace does not contain this line of output.'));
  const answer = asked && askWhy(log, asked);
  if (answer === null) return unanswered(question.kind === 'value' ? notFound(question.text) : nothingHere());
  const { limit } = answer;
  const more = answer.hasMore ? t('The value has earlier origins. Select one of these to trace it further.') : null;
  return {
    title: translateText(answer.title),
    subjects: answer.subjects.map((row) => showValue(log, row)),
    steps: answer.origins.map((origin) => stepOf(log, origin, findings)),
    ...(limit && { limit: { files: limit.files, packageName: limit.packageName, text: translateText(limit.message) } }),
    note: answer.origins.length === 0 ? t('No earlier origin is recorded.') : more,
  };
}

function storyOf(log: ValueLog, story: Story, stepText: string, findings: readonly Finding[]): WhyStory {
  const finding = findingOfStory(log, story, findings);
  const findingText = finding === undefined ? null : translateText(finding.message);
  return {
    title: translateText(story.title),
    calls: story.calls.map((call) => translateText(translatableText('{0}', call))),
    lines: story.lines.map(({ call, message, location, row }) => ({
      call,
      text: translateText(message),
      source: location,
      at: pointOf(log, row),
    })),
    finding: findingText !== null && stepText.startsWith(findingText) ? null : findingText,
  };
}

function unanswered(note: string): Content {
  return { title: '', subjects: [], steps: [], note };
}

function notFound(text: string): string {
  return t(
    'No recorded value has “{0}” as a whole word or number. Long values are truncated, and code that runs very often is not recorded.',
    text,
  );
}

function nothingHere(): string {
  return t('No values are recorded here. The code did not run, is outside the chosen files, or ran too often to be recorded.');
}

function questionOf(log: ValueLog, question: Exclude<WhyQuestion, { kind: 'history' }>): Question | null {
  if (question.kind === 'line') {
    const file = log.files.find((each) => question.files.includes(each));
    return file === undefined ? null : { kind: 'line', file, line: question.line };
  }
  if (question.kind === 'output') return aboutEvent(findOutput(log.trace, question.text));
  if (question.kind !== 'item') return question;
  const { kind, index } = checkSelection(log.trace, question.item);
  if (kind === 'span') return { kind, span: index };
  return aboutEvent(kind === 'event' ? index : kind === 'message' ? log.trace.messages.send[index] : -1);
}

function aboutEvent(event: EventIndex): Question | null {
  return event < 0 ? null : { kind: 'event', event };
}

function historyOf(log: ValueLog, object: ValueIndex): Content {
  const history = historyOfObject(log, object);
  if (history === null) return unanswered(nothingHere());
  const steps = history.steps.map(({ message, row }, at) => {
    const to = history.steps[at + 1]?.row ?? row;
    return { ...stepOf(log, { kind: 'change', message, from: row, to, related: [] }, []), objectRow: -1 };
  });
  return { title: translateText(history.title), subjects: [], steps, note: null };
}

function stepOf(log: ValueLog, origin: Origin, findings: readonly Finding[]): WhyStep {
  const { from, to, related, span, story } = origin;
  const text = translateText(messageWithProof(log, origin, findings));
  const { holder, receiver } = log.spotOf(from);
  const task = log.rows.task[from];
  return {
    text,
    source: log.locationOf(from),
    from: pointOf(log, from),
    to: pointOf(log, to),
    select: span !== undefined ? { kind: 'span', index: span } : task < 0 ? null : { kind: 'task', index: task },
    story: story === undefined ? null : storyOf(log, story, text, findings),
    objectRow:
      [log.operandAt(from, log.spotOf(from).role === 'setField' ? holder : receiver), from].find((row) => hasHistory(log, row)) ?? -1,
    related: related.map((each) => ({ text: translateText(each.message), source: each.location, row: each.row })),
  };
}

function pointOf(log: ValueLog, row: ValueIndex): ValuePoint {
  return { ...lanePoint(log.trace, { thread: log.threadOf(row), atNs: log.rows.timeNs.at(row) }), row, task: log.rows.task[row] };
}
