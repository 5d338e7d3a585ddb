// Parses the JSON records of the launcher's sampler. Traces are untrusted input.

import type { SamplerDescription, SamplerEnd } from '../../model/stored/machine.ts';

/** Uses 0 for values that are missing or not numbers. Never throws. */
export function parseSamplerHeader(json: string): SamplerDescription {
  const number = numbersOf(json);
  return { everyMs: number('everyMs'), end: null };
}

/** Like {@link parseSamplerHeader}. */
export function parseSamplerEnd(json: string): SamplerEnd {
  const number = numbersOf(json);
  return { passes: number('passes'), costNs: number('costNs'), unsampledThreads: number('unsampledThreads') };
}

function numbersOf(json: string): (name: string) => number {
  let fields: Readonly<Record<string, unknown>> = {};
  try {
    const value: unknown = JSON.parse(json);
    if (typeof value === 'object' && value !== null) fields = value as Readonly<Record<string, unknown>>;
  } catch {
    // The samples are usable without the header.
  }
  return (name) => {
    const value = fields[name];
    return typeof value === 'number' && Number.isFinite(value) ? value : 0;
  };
}
