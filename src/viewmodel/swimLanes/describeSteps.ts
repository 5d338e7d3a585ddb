// Puts steps into words and onto the rows of the swim-lanes, with the waits and arrows between them.

import { blockOf } from '../../analysis/blocks/blocks.ts';
import { traceHas } from '../../analysis/coverage.ts';
import type { Effect, EffectKind } from '../../analysis/steps/effects.ts';
import { outputOf, type Step } from '../../analysis/steps/findSteps.ts';
import { isJobQueue, macrotaskOf, queueOf } from '../../analysis/steps/queues.ts';
import { findWakeUps } from '../../layout/calls/gatherWakeUps.ts';
import type { RowLayout } from '../../layout/rows.ts';
import type { StepContent } from '../../layout/steps/placeSteps.ts';
import type { ShownArrow, ShownStep } from '../../layout/steps/stepPicture.ts';
import { captionsOf } from '../../layout/threads/gatherMessages.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { Nanoseconds } from '../../model/units.ts';
import { t } from '../../text/translate.ts';
import { taskName } from '../labels.ts';
import { describeWaits } from './describeWaits.ts';

/** A view gets the whole picture at once, and again with each update of a live run. */
const maxSteps = 3000;

interface Words {
  readonly atNs: Nanoseconds;
  readonly text: string;
}

const effectTexts: Readonly<Record<EffectKind, (text: string) => string>> = {
  print: (text) => `“${text.replaceAll(/\s+/g, ' ')}”`,
  read: (place) => t('reads {0}', place),
  write: (place) => t('writes {0}', place),
  request: (lock) => t('wants {0}', lock),
  acquire: (lock) => t('gets {0}', lock),
  release: (lock) => t('releases {0}', lock),
  reject: () => t('throws'),
  note: (text) => text,
};

/** `layout`: swim-lanes with a row for the task of each step. */
export function describeSteps(index: TraceIndex, layout: RowLayout, all: readonly Step[]): StepContent {
  const { trace } = index;
  const { rowOfTask } = layout.own!;
  const steps = all.slice(0, maxSteps);
  const range = { fromNs: steps[0]?.fromNs ?? 0, toNs: all[maxSteps]?.fromNs ?? trace.header.durationNs };
  const { arrows, wordsByStep } = attachMessages(index, layout, steps);
  const shownBlocks = new Set(steps.map(({ slices }) => blockOf(trace, slices[0])));
  const hasAllCallbacks = traceHas(trace, 'level full') && traceHas(trace, 'no gaps');
  const describe = (step: Step): ShownStep => {
    const { task, thread, slices, queue, location, fromNs, toNs, effects } = step;
    const macrotask = hasAllCallbacks && isJobQueue(queue) ? macrotaskOf(trace, slices[0]) : -1;
    const words = [...(wordsByStep.get(step) ?? []), ...wordsOf(effects)].sort((a, b) => a.atNs - b.atNs);
    return {
      row: rowOfTask.get(task)!,
      threadRow: layout.rowOfLane[trace.threads[thread].lane],
      name: taskName(index, task),
      after: macrotask < 0 || shownBlocks.has(macrotask) ? null : queueOf(trace, macrotask),
      effects: withCounts(words),
      output: outputOf(step),
      isMarked: step.isMarked || effects.some(({ isMarked }) => isMarked),
      signature: `${trace.tasks.lane[task]} ${location?.line} ${effects.map(({ kind }) => kind)}`,
      slices,
      queue,
      location,
      fromNs,
      toNs,
    };
  };
  const wakeUps = findWakeUps(trace, new Set(rowOfTask.keys()))
    .map(({ from, to, fromNs, toNs }) => ({
      message: -1,
      fromRow: rowOfTask.get(from)!,
      toRow: rowOfTask.get(to)!,
      caption: '',
      fromNs,
      toNs,
    }))
    .filter(({ fromRow, toRow, toNs }) => fromRow !== toRow && toNs <= steps.at(-1)!.toNs);
  const isInRange = ({ fromNs, toNs }: TimeRange): boolean => toNs >= range.fromNs && fromNs <= range.toNs;
  return {
    steps: steps.map(describe),
    waits: describeWaits(index, layout, steps),
    arrows: [...wakeUps, ...arrows].filter(isInRange),
    omitted: all.length - steps.length,
  };
}

/** `sends map ×4` for four in a row. */
function withCounts(words: readonly Words[]): readonly string[] {
  const runs: { text: string; count: number }[] = [];
  for (const { text } of words) {
    if (runs.at(-1)?.text === text) runs.at(-1)!.count++;
    else runs.push({ text, count: 1 });
  }
  return runs.map(({ text, count }) => (count === 1 ? text : `${text} ×${count}`));
}

/** One access can have several records, as the second of its own pair and as the write between those of another. */
function wordsOf(effects: readonly Effect[]): readonly Words[] {
  const words = effects.map(({ kind, text, atNs }) => ({ atNs, text: effectTexts[kind](text).trim() }));
  return words.filter(({ text }, at) => effects[at].kind === 'print' || text !== words[at - 1]?.text);
}

/** An arrow ends at the step that has got its message. It has a caption unless the step of its sender or of its receiver names it. */
function attachMessages(
  index: TraceIndex,
  layout: RowLayout,
  steps: readonly Step[],
): { arrows: readonly ShownArrow[]; wordsByStep: ReadonlyMap<Step, readonly Words[]> } {
  const { messages, rowOfTask } = layout.own!;
  const captions = captionsOf(
    index,
    layout,
    messages.map(({ message }) => message),
  );
  const stepsByRow = Map.groupBy(steps, ({ task }) => rowOfTask.get(task));
  const wordsByStep = new Map<Step, Words[]>();
  const arrows = messages.map(({ message, fromRow, toRow }, at): ShownArrow => {
    const fromNs = index.messages.startOf(message);
    const receivedNs = index.messages.endOf(message);
    const sender = stepsByRow.get(fromRow)?.find((step) => step.fromNs <= fromNs && fromNs <= step.toNs);
    const receiver = stepsByRow.get(toRow)?.find((step) => step.toNs >= receivedNs);
    const { send, receive } = captions[at];
    if (sender !== undefined) entryOf(wordsByStep, sender, () => []).push({ atNs: fromNs, text: t('sends {0}', send) });
    const received = sender === undefined ? `${send} ${receive}`.trim() : receive;
    if (receiver !== undefined && received !== '')
      entryOf(wordsByStep, receiver, () => []).push({ atNs: receivedNs, text: t('receives {0}', received) });
    const caption = sender === undefined && receiver === undefined ? send : '';
    return { message, fromRow, toRow, fromNs, toNs: Math.max(receivedNs, receiver?.fromNs ?? 0), caption };
  });
  return { arrows, wordsByStep };
}
