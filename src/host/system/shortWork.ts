// Runs work of a few seconds without TurboFan, the optimizing compiler of V8.
//
// In the report of a run, TurboFan's threads use a third of the CPU time, and most of their code is ready when it is no longer needed.
// Maglev, the tier below it, compiles much faster.

import { cachedDataVersionTag, setFlagsFromString } from 'node:v8';

/** Without Maglev, nothing would be optimized. Node.js 22 does not use it, and some processors have none. */
function hasMaglev(): boolean {
  return Number.parseInt(process.versions.node, 10) >= 24 && Boolean(Reflect.get(process.config.variables, 'v8_enable_maglev'));
}

/** The flag holds for all threads, so this is only for the process of the command line. */
export function asShortWork<Result>(work: () => Result): Result {
  const flags = cachedDataVersionTag();
  if (hasMaglev()) setFlagsFromString('--no-turbofan');
  const isChanged = cachedDataVersionTag() !== flags;
  try {
    return work();
  } finally {
    // The code cache is saved only if the flags are those of the start.
    if (isChanged) setFlagsFromString('--turbofan');
  }
}
