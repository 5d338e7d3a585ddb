// Runs work of a few seconds without TurboFan, the optimizing compiler of V8.
//
// In the report of a run, TurboFan's threads use a third of the CPU time, and most of their code is ready when it is no longer needed.
// Maglev, the tier below it, compiles much faster.

import { countRecords, type RecordedRun } from '../../model/stored/recordedRun.ts';
import { changeV8, restoreV8 } from './v8Flags.ts';

/** With more, the optimizing compiler pays off. */
const maxShortRecords = 2_000_000;

/** Without Maglev, nothing would be optimized. Node.js 22 does not use it, and some processors have none. */
function hasMaglev(): boolean {
  return Number.parseInt(process.versions.node, 10) >= 24 && Boolean(Reflect.get(process.config.variables, 'v8_enable_maglev'));
}

/** The flag holds for all threads, so this is only for the process of the command line. */
export function asShortWork<Result>(work: () => Result): Result {
  if (hasMaglev()) changeV8('withoutTurbofan');
  try {
    return work();
  } finally {
    restoreV8(['withoutTurbofan']);
  }
}

/** Runs an analysis of `run` as short work, unless the run is very large. */
export function asWorkOn<Result>(run: RecordedRun, work: () => Result): Result {
  return isShort(run) ? asShortWork(work) : work();
}

/** As {@link asWorkOn}, for all that the command still does. Returns `run`. */
export function startWorkOn(run: RecordedRun): RecordedRun {
  if (!isShort(run)) restoreV8(['withoutTurbofan']);
  else if (hasMaglev()) changeV8('withoutTurbofan');
  return run;
}

function isShort(run: RecordedRun): boolean {
  return countRecords(run) <= maxShortRecords;
}
