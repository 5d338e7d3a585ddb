// Puts steps onto the rows of the swim-lanes, with the waits and arrows between them.

import { blockOf } from '../../analysis/blocks/blocks.ts';
import { traceHas } from '../../analysis/coverage.ts';
import { outputOf, type Step } from '../../analysis/steps/findSteps.ts';
import { unrecordedOutput } from '../../analysis/steps/printedOutput.ts';
import { isJobQueue, macrotaskOf, queueOf } from '../../analysis/steps/queues.ts';
import { threadName } from '../../analysis/threadNames.ts';
import { findWakeUps } from '../../layout/calls/gatherWakeUps.ts';
import type { FindingMarks } from '../../layout/rows/rowLayout.ts';
import type { RowLayout } from '../../layout/rows.ts';
import type { StepContent } from '../../layout/steps/placeSteps.ts';
import type { CycleLink, ShownArrow, ShownStep } from '../../layout/steps/stepPicture.ts';
import { captionsOf } from '../../layout/threads/gatherMessages.ts';
import type { TraceIndex } from '../../layout/traceIndex.ts';
import { textLimit } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { nameOrigins } from '../../model/kinds/nameOrigins.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import type { MessageIndex } from '../../model/trace/indexes.ts';
import { labelOfMessage } from '../../model/trace/messageLabels.ts';
import { sourceLocation } from '../../model/trace/sourceLocation.ts';
import { t } from '../../text/translate.ts';
import { taskName } from '../labels.ts';
import { arrowNamesOf, timeOfRequest, withPeer } from './callArrows.ts';
import { describeWaits } from './describeWaits.ts';
import { type Words, withComputation, wordsOfStep } from './stepWords.ts';
import { findStops } from './stoppedCalls.ts';

/** A view gets the whole picture at once, and again with each update of a live run. */
const maxSteps = 3000;
/** The label of a bar has no room for more words. */
const maxAnchors = 8;
/** Of a name in a cycle. Its end tells the calls apart. */
const maxNameLength = 36;

/** `layout`: swim-lanes with a row for the task of each step. */
export function describeSteps(index: TraceIndex, layout: RowLayout, all: readonly Step[], finding?: FindingMarks): StepContent {
  const { trace } = index;
  const { rowOfTask } = layout.own!;
  const steps = all.slice(0, maxSteps);
  const range = { fromNs: steps[0]?.fromNs ?? 0, toNs: all[maxSteps]?.fromNs ?? trace.header.durationNs };
  const { arrows, wordsByStep } = attachMessages(index, layout, steps);
  const shownBlocks = new Set(steps.map(({ slices }) => blockOf(trace, slices[0])));
  const hasAllCallbacks = traceHas(trace, 'level full') && traceHas(trace, 'no gaps');
  const { debugged } = layout.options;
  const stops = debugged && findStops(trace, debugged.stops);
  const describe = (step: Step, at: number): ShownStep => {
    const { task, thread, slices, queue, location, fromNs, toNs, effects } = step;
    const macrotask = hasAllCallbacks ? macrotaskOf(trace, slices[0]) : -1;
    const followsHiddenCallback = macrotask >= 0 && isJobQueue(queue) && !shownBlocks.has(macrotask);
    const words = wordsOfStep(trace, step, wordsByStep.get(step) ?? [], stops);
    // The work of a debugger counts as running time.
    const onBar = stops === undefined ? withComputation(trace, step, words) : words;
    return {
      number: step.number ?? at + 1,
      row: rowOfTask.get(task)!,
      threadRow: layout.rowOfLane[trace.threads[thread].lane],
      name: taskName(index, task),
      after: followsHiddenCallback ? queueOf(trace, macrotask) : null,
      macrotask,
      effects: words.map(({ text }) => text),
      ...(onBar !== words && { wordsOnBar: onBar.map(({ text }) => text) }),
      isPlain: onBar.every(({ isEnding }) => isEnding),
      onStackToNs: trace.slices.task[slices.at(-1)!] === task ? Math.max(toNs, trace.slices.endNs.at(slices.at(-1)!)) : toNs,
      anchors: anchorsOf(onBar),
      output: outputOf(step),
      isMarked: step.isMarked || effects.some(({ isMarked }) => isMarked),
      signature: `${trace.tasks.lane[task]} ${location?.line} ${queue} ${outputOf(step).some(isCut) ? step.fromNs : ''}`,
      slices,
      queue,
      location: (effects.length === 0 && words.find((each) => each.location)?.location) || location,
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
    onlyGrows: debugged !== undefined && finding === undefined,
    ...(finding && { finding: { cycle: describeCycle(index, rowOfTask, finding), markInk: finding.isError ? 'alarm' : 'warning' } }),
  };
}

/** A party on another thread is named after that thread. */
function describeCycle(index: TraceIndex, rowOfTask: ReadonlyMap<number, number>, { cycle }: FindingMarks): readonly CycleLink[] {
  const { trace } = index;
  const { thread } = trace.tasks;
  if (!cycle.every(({ task, waitsFor }) => rowOfTask.has(task) && rowOfTask.has(waitsFor))) return [];
  const nameOfParty = (task: number, at: number): string => {
    const { name = '' } = cycle[at];
    const isUnique = cycle.filter((each) => each.name === name).length === 1;
    return isUnique && !taskName(index, task).includes(name) ? name : taskName(index, task);
  };
  return cycle.map(({ task, waitsFor }, at) => {
    const name = thread[task] === thread[waitsFor] ? nameOfParty(waitsFor, (at + 1) % cycle.length) : threadName(trace, thread[waitsFor]);
    const text = name.length <= maxNameLength ? name : `…${name.slice(1 - maxNameLength).toWellFormed()}`;
    return { fromRow: rowOfTask.get(task)!, toRow: rowOfTask.get(waitsFor)!, text: t('for {0}', text) };
  });
}

/** The middle of each of the words, so that an arrow leaves a bar where the bar says that it sends. */
function anchorsOf(words: readonly Words[]): ShownStep['anchors'] {
  const total = words.reduce((length, { text }) => length + text.length, 0);
  let before = 0;
  return words.slice(0, maxAnchors).map(({ atNs, text }) => {
    before += text.length;
    return { atNs, share: (before - text.length / 2) / total };
  });
}

/** Without a name of its own, a message is called after its transport or the code that sends it. A step does not send either of them. */
function isNameless({ trace }: TraceIndex, message: MessageIndex): boolean {
  return nameOrigins[trace.messages.origin[message]] === 'sender' || !arrowNamesOf(trace).get(message);
}

/** An arrow ends at the step that has got its message. It has a caption unless the step of its sender or of its receiver names it. */
function attachMessages(
  index: TraceIndex,
  layout: RowLayout,
  steps: readonly Step[],
): { arrows: readonly ShownArrow[]; wordsByStep: ReadonlyMap<Step, readonly Words[]> } {
  const { messages, rowOfTask } = layout.own!;
  const { trace } = index;
  const plainName = (message: MessageIndex): string => withPeer(trace, message, labelOfMessage(trace, message, t('a message')));
  const named = messages.map((each) => (isNameless(index, each.message) ? { ...each, name: plainName(each.message) } : each));
  const captions = captionsOf(
    index,
    { ...layout, own: { ...layout.own!, messages: named } },
    messages.map(({ message }) => message),
  );
  const stepsByRow = Map.groupBy(steps, ({ task }) => rowOfTask.get(task));
  const wordsByStep = new Map<Step, Words[]>();
  const arrows = messages.map(({ message, fromRow, toRow }, at): ShownArrow => {
    const fromNs = index.messages.startOf(message);
    const receivedNs = index.messages.endOf(message);
    const requestedNs = timeOfRequest(trace, message);
    const latest = stepsByRow.get(fromRow)?.findLast((step) => step.fromNs <= (requestedNs ?? fromNs));
    const sender = latest !== undefined && (requestedNs !== undefined || fromNs <= latest.toNs) ? latest : undefined;
    const receiver = stepsByRow.get(toRow)?.find((step) => step.toNs >= receivedNs);
    const location = sourceLocation(trace, trace.events.source[trace.messages.send[message]] ?? 0);
    const { send, receive, isFailure } = captions[at];
    if (sender !== undefined)
      entryOf(wordsByStep, sender, () => []).push({ atNs: requestedNs ?? fromNs, text: t('sends {0}', send), location });
    // The arrow of a nameless message says all that its receiver could.
    const name = sender !== undefined && isNameless(index, message) ? '' : send.replace(/ \[[\d, ]+\]$/, '');
    const received = `${name} ${receive}`.trim();
    if (receiver !== undefined && received !== '')
      entryOf(wordsByStep, receiver, () => []).push({ atNs: receivedNs, text: t('receives {0}', received) });
    const caption = sender === undefined && receiver === undefined ? send : '';
    return { message, fromRow, toRow, fromNs, toNs: Math.max(receivedNs, receiver?.fromNs ?? 0), caption, ...(isFailure && { isFailure }) };
  });
  return { arrows, wordsByStep };
}

/** Nothing shows that such output repeats that of another step. */
function isCut(output: string): boolean {
  return output === unrecordedOutput || output.length >= textLimit;
}
