// Records which version of Trace Concurrency traces the thread.

import type { Recorder } from '../../recording/recorder.ts';

/** scripts/build.mjs replaces this name by the version in package.json. */
declare const packageVersion: string;

/** Returns a function that repeats the record if there has been a checkpoint since, because a reader may start there. */
export function recordVersion(recorder: Recorder): () => void {
  let checkpoints = -1;
  const record = (): void => {
    if (checkpoints === recorder.checkpoints) return;
    ({ checkpoints } = recorder);
    recorder.observe('tracerVersion', 0, { version: packageVersion });
  };
  record();
  return record;
}
