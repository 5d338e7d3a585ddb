// Writes a thread's last records before it ends, on every path to the exit that runs JavaScript.

import { codeOf, markKinds } from '../../../model/vocabulary.ts';
import { guarded, patchMethod, type RegisterPatch } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { recordCutWrites } from './cutWrites.ts';
import { hasFinished, isExiting } from '../../sources/processEmit.ts';

/** Exit code of Node.js if an `exit` listener throws. */
const exitListenerThrewCode = 7;

/** `currentSite`: the line of the user's code that is running. */
export function installExit(recorder: Recorder, registerPatch: RegisterPatch, currentSite: () => number): void {
  patchMethod(process, 'reallyExit', registerPatch, (_self, args, proceed) => {
    recordExitCall(recorder, args[0], currentSite);
    return proceed();
  });
  patchMethod(process, 'abort', registerPatch, (_self, _args, proceed) => {
    guarded(() => recorder.begin().mark(recorder.now(), codeOf(markKinds, 'process.abort'), ''));
    guarded(() => recorder.flush());
    return proceed();
  });
  patchMethod(process, 'kill', registerPatch, (_self, args, proceed) => {
    // A signal that the process sends to itself may end it.
    if (Number(args[0]) === process.pid || Number(args[0]) <= 0) guarded(() => recorder.flush());
    return proceed();
  });
}

/** Called at the end of `process.exit`. The mark shows that the program ended the thread, which may have had more to do. */
function recordExitCall(recorder: Recorder, exitCode: unknown, currentSite: () => number): void {
  if (!hasFinished()) {
    let site = 0;
    guarded(() => {
      site = currentSite();
      recordCutWrites(recorder, site);
    });
    guarded(() => recorder.mark(codeOf(markKinds, 'process.exit'), '', site));
  }
  endRecording(recorder, exitCode);
}

/** Writes the thread's last record. `exitCode`: as passed to `process.exit`, or undefined. */
export function endRecording(recorder: Recorder, exitCode: unknown): void {
  const code = Number(exitCode ?? process.exitCode ?? 0);
  guarded(() => recorder.end(Number.isInteger(code) ? code : 1));
}

/** Called before Node.js handles an uncaught exception, which may end the thread. */
export function prepareForFatalException(recorder: Recorder): void {
  if (isExiting()) guarded(() => recorder.end(exitListenerThrewCode));
  else guarded(() => recorder.flush());
}
