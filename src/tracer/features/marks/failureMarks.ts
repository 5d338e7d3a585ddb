// Records uncaught exceptions, unhandled rejections and signals as marks, and the thread's exit if they cause it.

import { codeOf, type MarkKind, markKinds } from '../../../model/vocabulary.ts';
import { describeError, nameError } from '../../base/describeError.ts';
import { guarded } from '../../base/guard.ts';
import { observe } from '../../base/patch.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';
import { installProcessEmit, type ProcessEvents } from '../../sources/processEmit.ts';
import { endRecording, prepareForFatalException } from '../process/exit.ts';
import { noteSignalListeners } from '../process/signalListeners.ts';
import { expectedErrorsOf } from '../tests/expectedErrors.ts';

export const failures: Feature = { name: 'failures', level: 'watch', start: installFailureMarks };

const maxFrames = 5;
/**
 * Patches `process._fatalException`, which Node.js calls from C++ for every uncaught exception and every fatal unhandled
 * rejection. Event listeners are no alternative: the program could count them, and some change which errors are fatal.
 */
function installFailureMarks(tracer: Tracer): void {
  const { recorder, loading, stacks } = tracer;
  const { recordsOutput: recordsMessages, folder } = tracer.contract;
  const expected = expectedErrorsOf(tracer);
  const describe = recordsMessages ? describeError : nameError;
  const recordFailure = (kind: MarkKind, error: unknown): void => {
    const stack =
      guarded('failures', () => stacks.places?.find(error, recordsMessages, maxFrames).map((place) => stacks.sites.siteOf(place))) ?? [];
    const text = describe(error);
    recorder.mark(codeOf(markKinds, kind), text, stack[0] ?? 0);
    recorder.triggers.onError(text);
    recorder.lookCloser('error');
    if (stack.length > 1) for (let depth = 0; depth < stack.length; depth++) recorder.observe('errorFrame', stack[depth]!, { depth });
  };
  observe('failures', process, '_fatalException', {
    before(_self, args) {
      guarded('failures', () => expected.beforeListeners('uncaughtException', undefined));
      guarded('failures', () => recordFailure(args[1] === true ? 'unhandledRejection' : 'uncaughtException', args[0]));
      guarded('failures', () => loading?.explainFailure(args[0]));
      prepareForFatalException(recorder);
    },
    // The `exit` listeners have been called, and no more user code will run.
    after: (_self, _args, isHandled) => isHandled === false && endRecording(recorder, process.exitCode),
  });
  const events: ProcessEvents = {
    needsIdleEvent: () => loading?.unsettled.hasSuspended === true,
    onIdle: () => loading?.unsettled.print(),
    onExited: (code) => {
      guarded('failures', () => tracer.readStates('finished'));
      endRecording(recorder, process.exitCode ?? code);
    },
    onUnhandledRejection: (reason, promise) => {
      guarded('failures', () => expected.beforeListeners('unhandledRejection', promise));
      guarded('failures', () => recordFailure('unhandledRejection', reason));
      guarded('failures', () => loading?.rejectionReported(reason));
    },
    onRejectionHandled: (promise) => guarded('failures', () => expected.onRejectionHandled(promise)),
    onExiting: () => guarded('failures', () => recorder.endLastTurn()),
    onListener: noteSignalListeners(recorder, folder),
    onSignal: (name) => guarded('failures', () => recorder.mark(codeOf(markKinds, 'signal'), name)),
  };
  installProcessEmit(events);
}
