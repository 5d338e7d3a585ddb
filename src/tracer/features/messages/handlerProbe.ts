// Records the calls of handlers: the synchronous functions whose first call came from a file of `skipFiles`. See transform/handlers.ts.

import { guarded } from '../../base/guard.ts';
import { createObject } from '../../base/intrinsics.ts';
import type { Tracer } from '../../sources/feature.ts';

const noHandler = -1;

/** Reads one stack for each function. A handler has at most one record between two other records, so a loop can't flood the trace. */
export function createHandlerProbe({ recorder, stacks }: Tracer): (site: number) => void {
  /** By site: the number of other records before its last one, or `noHandler`. */
  const recordedAfter: Record<number, number | undefined> = createObject(null);
  let ownRecords = 0;

  function record(site: number): void {
    const isKnownHandler = recordedAfter[site] !== undefined;
    // If the program has replaced a built-in by this function, reading the stack calls it again.
    recordedAfter[site] = noHandler;
    if (!isKnownHandler && !stacks.isCalledBySkippedFile()) return;
    recorder.observe('handlerCalled', site, {});
    ownRecords++;
    recordedAfter[site] = recorder.records - ownRecords;
  }

  return (site) => {
    const last = recordedAfter[site];
    if (last === noHandler || !recorder.hasFullDetail) return;
    if (last !== recorder.records - ownRecords && !recorder.isBusy) guarded('messages', record, site);
  };
}
