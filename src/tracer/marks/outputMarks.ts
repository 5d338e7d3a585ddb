// Records console calls and other output to stdout and stderr as marks, each line once.

import { textLimit } from '../../model/contract/launch.ts';
import { codeOf, markKinds } from '../../model/vocabulary.ts';
import { guarded, patchMethod, type RegisterPatch } from '../patching/patchMethod.ts';
import type { Recorder } from '../recorder.ts';
import { observeDescriptors } from './descriptorWrites.ts';
import { OutputLines, type OutputStream } from './outputLines.ts';
import { observeStandardStreams } from './standardStreams.ts';

/**
 * Takes console lines from the internal method to which the console passes its formatted text, so that `console.log` itself needs no
 * patch. Observes other output at the streams, or at the descriptors if it bypasses them.
 */
export function installOutputMarks(recorder: Recorder, registerPatch: RegisterPatch): void {
  let consoleDepth = 0;
  const writeMethod = Object.getOwnPropertySymbols(console).find((symbol) => symbol.description === 'kWriteToConsole');
  if (writeMethod !== undefined) {
    patchMethod(console, writeMethod, registerPatch, (_self, args, proceed) => {
      guarded(() => recorder.mark(codeOf(markKinds, 'console'), String(args[1]).slice(0, textLimit)));
      consoleDepth++;
      try {
        return proceed();
      } finally {
        consoleDepth--;
      }
    });
  }
  const lines = { stdout: new OutputLines(recorder, 'stdout'), stderr: new OutputLines(recorder, 'stderr') };
  const onWrite = (name: OutputStream, chunk: unknown, encoding?: unknown): void => {
    if (consoleDepth === 0) lines[name].add(chunk, encoding);
  };
  observeStandardStreams(registerPatch, onWrite);
  observeDescriptors(registerPatch, onWrite);
}
