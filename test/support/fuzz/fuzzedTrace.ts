// Chooses a random trace, or a changed copy of a recorded one.

import { mutatedTrace } from './mutatedTrace.ts';
import { observedTrace } from './observedTrace.ts';
import { randomTrace } from './randomTrace.ts';

/** The same seed gives the same trace, for the same recorded traces. `maxBytes`: approximate size. */
export function fuzzedTrace(seed: number, recorded: readonly Uint8Array[], maxBytes: number): Uint8Array {
  if (seed % 5 === 3) return observedTrace(seed, maxBytes);
  const source = recorded[(seed >> 1) % recorded.length];
  return source === undefined || seed % 2 === 0 ? randomTrace(seed, maxBytes) : mutatedTrace(seed, source, maxBytes / 4);
}
