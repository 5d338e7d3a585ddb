// Records the program's calls of performance.mark and performance.measure as marks and spans.

import { performance } from 'node:perf_hooks';
import { virtualUptimeKey } from '../../../model/schedule/lockstep.ts';
import { maskName } from '../../../model/texts/secrets.ts';
import { codeOf, markKinds, spanKinds } from '../../../model/vocabulary.ts';
import { guarded, patchMethod, type RegisterPatch } from '../../base/patchMethod.ts';
import type { Recorder } from '../../recording/recorder.ts';

const elapsedMs: () => number = performance.now.bind(performance);

interface Entry {
  readonly name: string;
  readonly startTime: number;
  readonly duration: number;
  readonly detail: unknown;
}

/** Patches the functions instead of using an observer, which would get its entries in an immediate that the program could see. */
export function installPerformanceMarks(
  recorder: Recorder,
  registerPatch: RegisterPatch,
  recordsDetails: boolean,
  siteOf: (key: string) => number,
): void {
  const describe = recordsDetails ? describeEntry : nameEntry;
  const prototype = Object.getPrototypeOf(performance) as object;
  patchMethod(prototype, 'mark', registerPatch, (_self, _args, proceed) => {
    const entry = proceed();
    guarded(() => recorder.mark(codeOf(markKinds, 'performance.mark'), describe(entry as Entry), siteOf((entry as Entry).name)));
    return entry;
  });
  patchMethod(prototype, 'measure', registerPatch, (_self, _args, proceed) => {
    const entry = proceed();
    guarded(() => {
      const { startTime, duration } = entry as Entry;
      const nowMs = (performance as unknown as Record<symbol, typeof elapsedMs | undefined>)[virtualUptimeKey] ?? elapsedMs;
      recorder.span(codeOf(spanKinds, 'performance.measure'), (nowMs() - startTime) * 1e6, duration * 1e6, describe(entry as Entry));
    });
    return entry;
  });
}

/** The name and the detail of an entry. The detail is a structured clone, so reading it runs no getters of the program. */
function describeEntry(entry: Entry): string {
  const name = nameEntry(entry);
  if (entry.detail === null || entry.detail === undefined) return name;
  try {
    return `${name} ${JSON.stringify(entry.detail)}`;
  } catch {
    return name;
  }
}

function nameEntry({ name }: Entry): string {
  return maskName(name);
}
