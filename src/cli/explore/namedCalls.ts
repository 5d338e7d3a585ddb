// Names two deciding events by the user's calls that they resume.
//
//     call 4 of stat (lock.js:5) completes       becomes     task('C') goes on (lock.js:18)
//     call 7 of stat (lock.js:5) completes       becomes     unlock in task('A') wakes lock in task('B') (lock.js:15)

import { findAncestor } from '../../analysis/ancestors.ts';
import { actorOf, waitBefore } from '../../analysis/blocks/blocks.ts';
import { wordsOfCall } from '../../analysis/blocks/writtenCalls.ts';
import { effectsOf } from '../../analysis/steps/effects.ts';
import { describeLock } from '../../analysis/steps/lockNames.ts';
import { callTexts } from '../../explore/describeStep.ts';
import { replayRun } from '../../host/traces/loadTrace.ts';
import { readRecordedRun } from '../../host/traces/readRecordedRun.ts';
import { TraceIndex } from '../../layout/traceIndex.ts';
import { functionCodes } from '../../model/codes.ts';
import type { DecidingEvent, FailureExplanation, FoundFailure } from '../../model/schedule/report.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { endOfRun, maxLoadedRecords } from '../../model/trace/excerpt.ts';
import type { SliceIndex, TaskIndex } from '../../model/trace/indexes.ts';
import { type SourceLocation, shortLocation, sourceLocation } from '../../model/trace/sourceLocation.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { isUserCall } from '../../model/userCode.ts';
import { taskName } from '../../viewmodel/labels.ts';
import { resumedBlocksOf } from '../../viewmodel/own/decidingOrder.ts';

export interface NamedStories {
  /** For the report. */
  readonly told: FailureExplanation;
  /** For the marks of a trace and the summary of a schedule. These get shared, so they have no arguments. */
  readonly stored: FailureExplanation;
}

type NameCall = (index: TraceIndex, task: TaskIndex) => TranslatableText | string;

/** Undefined unless the traces show two calls that differ. */
export function nameCalls(story: FailureExplanation, timelines: FoundFailure['timelines']): NamedStories | undefined {
  if (story.order === null || timelines === null) return undefined;
  const [first, second] = story.order;

  const load = (path: string): TraceIndex => new TraceIndex(replayRun(path, endOfRun(readRecordedRun(path), maxLoadedRecords)));
  const failing = load(timelines.failing);
  // The failing run may end before the second event, which is the first one of the passing run.
  const hasSecond = nameEvent(second, failing, 1, nameOfFunction) !== undefined;
  const passing = hasSecond || timelines.passing === null ? undefined : load(timelines.passing);
  const tell = (nameCall: NameCall): FailureExplanation | undefined => {
    const early = nameEvent(first, failing, 0, nameCall);
    const late = passing === undefined ? nameEvent(second, failing, 1, nameCall) : nameEvent(second, passing, 0, nameCall);
    if (early === undefined || late === undefined) return undefined;
    return { ...story, order: [early, late], sentence: translatableText('It fails when {0} before {1}.', early.text, late.text) };
  };

  const told = tell(nameWithArguments);
  if (told === undefined || JSON.stringify(told.order![0].text) === JSON.stringify(told.order![1].text)) return undefined;
  return { told, stored: tell(nameOfFunction)! };
}

export function areAtOneLine([first, second]: NonNullable<FailureExplanation['order']>): boolean {
  return first.place !== null && second.place !== null && shortLocation(first.place) === shortLocation(second.place);
}

/** `position`: whether it is the first or the second marked event of this trace. Undefined if it resumes no call of the user. */
function nameEvent(event: DecidingEvent, index: TraceIndex, position: number, nameCall: NameCall): DecidingEvent | undefined {
  const { trace } = index;
  const isResumedCall = (block: SliceIndex): boolean =>
    functionCodes.has(trace.tasks.kind[trace.slices.task[block]!]!) && waitBefore(trace, block) >= 0;
  const blocks = resumedBlocksOf(trace, position).filter(isResumedCall);
  const block = blocks.find((each, at) => !onlyPassesOn(trace, each, blocks[at + 1], event.place));
  if (block === undefined) return undefined;
  const place = placeOfWait(trace, block) ?? event.place;
  if (place === null) return undefined;
  const text = translatableText('{0} ({1})', describeAction(index, block, blocks, nameCall), shortLocation(place));
  return { ...event, text, place };
}

function placeOfWait(trace: Trace, block: SliceIndex): SourceLocation | null {
  return sourceLocation(trace, trace.waits.source[waitBefore(trace, block)]!);
}

/** As a helper such as `sleep` does: it has waited at the line of the operation, and ends at once for a caller that awaits it. */
function onlyPassesOn(trace: Trace, block: SliceIndex, next: SliceIndex | undefined, operation: SourceLocation | null): boolean {
  const { slices, waits } = trace;
  const task = slices.task[block]!;
  const isAwaited = next !== undefined && waits.awaited[waitBefore(trace, next)] === task;
  const place = placeOfWait(trace, block);
  const isAtOperation = place === null || (operation !== null && shortLocation(place) === shortLocation(operation));
  const isFirstWait = slices.previous[slices.previous[block]!]! < 0;
  const hasEffect = effectsOf(trace).some((each) => each.task === task && each.kind !== 'note');
  return isAwaited && isAtOperation && isFirstWait && !hasEffect;
}

/** `blocks`: all that the callback has resumed. */
function describeAction(index: TraceIndex, block: SliceIndex, blocks: readonly SliceIndex[], nameCall: NameCall): TranslatableText {
  const { trace } = index;
  const { slices, waits } = trace;
  const task = slices.task[block]!;
  const name = nameCall(index, task);
  const endNs = slices.endNs.at(blocks.at(-1)!);
  const lock = effectsOf(trace).find(
    (each) => each.kind === 'acquire' && each.task === task && each.atNs >= slices.startNs.at(block) && each.atNs <= endNs,
  );
  if (lock !== undefined) return callTexts.getsLock(name, describeLock(lock.text));

  const isWokenByIt = (other: SliceIndex): boolean => {
    const wait = waitBefore(trace, other);
    return other > block && waits.awaited[wait]! < 0 && waits.wokenBy[wait]! >= 0 && actorOf(trace, waits.wokenBy[wait]!) === task;
  };
  const woken = blocks.find(isWokenByIt);
  return woken === undefined ? callTexts.goesOn(name) : callTexts.wakes(name, nameCall(index, slices.task[woken]!));
}

/** A call without arguments of its own is told apart by the caller that has some. */
function nameWithArguments(index: TraceIndex, task: TaskIndex): TranslatableText | string {
  const { trace } = index;
  const hasArguments = (call: TaskIndex): boolean => /\(.+\)$/.test(wordsOfCall(trace, call));
  const caller = findAncestor(trace, task, (each) => isUserCall(trace, each) && hasArguments(each));
  if (caller < 0 || caller === task) return taskName(index, task);
  return callTexts.within(nameOfFunction(index, task), taskName(index, caller));
}

function nameOfFunction({ trace }: TraceIndex, task: TaskIndex): string {
  return trace.strings[trace.tasks.name[task]!]!;
}
