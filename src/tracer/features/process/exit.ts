// Writes a thread's last records before it ends, on every path to the exit that runs JavaScript.

import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { guarded } from '../../base/guard.ts';
import { observe } from '../../base/patch.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature } from '../../sources/feature.ts';
import { hasFinished, isExiting } from '../../sources/processEmit.ts';
import { recordCutWrites } from './cutWrites.ts';

/** Exit code of Node.js if an `exit` listener throws. */
const exitListenerThrewCode = 7;

export const threadExit: Feature = {
  name: 'the exit',
  level: 'watch',
  start({ recorder, stacks }) {
    observe('the exit', process, 'reallyExit', {
      before(_self, args) {
        // The mark shows that the program ended the thread, which may have had more to do.
        if (!hasFinished()) guarded('the exit', () => recordExitCall(recorder, stacks.currentSite('process.exit')));
        endRecording(recorder, args[0]);
      },
    });
    observe('the exit', process, 'abort', {
      before() {
        recorder.begin().mark(recorder.now(), codeOf(markKinds, 'process.abort'), '');
        recorder.flush();
      },
    });
    // A signal that the process sends to itself may end it.
    observe('the exit', process, 'kill', {
      before: (_self, { 0: pid }) => (Number(pid) === process.pid || Number(pid) <= 0) && recorder.flush(),
    });
  },
};

function recordExitCall(recorder: Recorder, site: number): void {
  guarded('the exit', recordCutWrites, recorder, site);
  recorder.mark(codeOf(markKinds, 'process.exit'), '', site);
}

/** Writes the thread's last record. `exitCode`: as passed to `process.exit`, or undefined. */
export function endRecording(recorder: Recorder, exitCode: unknown): void {
  const code = Number(exitCode ?? process.exitCode ?? 0);
  guarded('the exit', () => recorder.end(Number.isInteger(code) ? code : 1));
}

/** Called before Node.js handles an uncaught exception, which may end the thread. */
export function prepareForFatalException(recorder: Recorder): void {
  if (isExiting()) guarded('the exit', () => recorder.end(exitListenerThrewCode));
  else guarded('the exit', () => recorder.flush());
}
