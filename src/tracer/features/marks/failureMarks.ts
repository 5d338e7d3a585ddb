// Records uncaught exceptions, unhandled rejections, signals and calls that end the process as marks.

import { isMainThread } from 'node:worker_threads';
import { codeOf, type MarkKind, markKinds } from '../../../model/vocabulary.ts';
import { containedErrors, describeError, nameError } from '../../base/describeError.ts';
import { guarded } from '../../base/guard.ts';
import { notePrinted } from '../../base/printedTexts.ts';
import { dataPipesOf } from '../../sources/dataPipes.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';
import { handlesUncaughtErrors, hasFinished } from '../../sources/processEmit.ts';
import { errorRecorderOf } from '../errors/errorRecorder.ts';
import { recordCutWrites } from '../process/cutWrites.ts';
import { noteSignalListeners } from '../process/signalListeners.ts';

export const failures: Feature = { name: 'failures', level: 'watch', start: installFailureMarks };

const maxFrames = 5;
function installFailureMarks(tracer: Tracer): Listening {
  const { recorder, loading, stacks } = tracer;
  const { recordsOutput: recordsMessages, folder } = tracer.contract;
  // The creator of a worker gets its error as an event, and a parent that reads a child's stderr may keep it to itself.
  const printsCrash = isMainThread && !dataPipesOf(tracer).own.includes(2);
  const sitesOf = (error: unknown): readonly number[] =>
    guarded('failures', () => stacks.places?.find(error, recordsMessages, maxFrames).map((place) => stacks.sites.siteOf(place))) ?? [];
  const recordFailure = (kind: MarkKind, error: unknown, isCrash: boolean): void => {
    // A test runner reports an uncaught error as that of a test. A listener of the program may print nothing.
    const isPrinted = (isCrash && printsCrash) || recorder.runsTests;
    const reduceMessage = (each: unknown): string => errorRecorderOf(tracer).reduceMessage(each, isCrash);
    const describe = (each: unknown): string => {
      if (!recordsMessages) return nameError(each);
      return isPrinted ? describeError(each) : describeError(each, reduceMessage);
    };
    const contained = containedErrors(error).map((each) => ({ text: describe(each), sites: sitesOf(each) }));
    // The stack of a `SuppressedError` shows only the end of a block.
    const stack = contained.at(-1)?.sites ?? sitesOf(error);
    const text = describe(error);
    if (isPrinted) notePrinted(text);
    recorder.mark(codeOf(markKinds, kind), text, stack[0] ?? 0);
    for (const each of contained.slice(0, -1)) recorder.observe('disposalFailed', each.sites[0] ?? 0, { text: each.text }, true);
    recorder.triggers.onError(text);
    recorder.lookCloser('error');
    if (stack.length > 1) for (let depth = 0; depth < stack.length; depth++) recorder.observe('errorFrame', stack[depth]!, { depth });
  };
  return {
    uncaughtException(error, isRejection) {
      if (hasFinished()) recorder.observe('ranOutOfWork', 0, {});
      guarded('failures', recordFailure, isRejection ? 'unhandledRejection' : 'uncaughtException', error, !handlesUncaughtErrors());
      loading?.explainFailure(error);
    },
    unhandledRejection(reason) {
      guarded('failures', recordFailure, 'unhandledRejection', reason, false);
      loading?.rejectionReported(reason);
    },
    exitCalled() {
      const site = stacks.currentSite('process.exit');
      guarded('failures', recordCutWrites, recorder, site);
      recorder.mark(codeOf(markKinds, 'process.exit'), '', site);
    },
    abortCalled() {
      recorder.begin().mark(recorder.now(), codeOf(markKinds, 'process.abort'), '');
      recorder.flush();
    },
    processListening: noteSignalListeners(recorder, folder),
    signalReceived: (name) => recorder.mark(codeOf(markKinds, 'signal'), name),
  };
}
