// Records the code that writes to an HTTP response that has ended, and the code that ended it. Also keeps the code that began a response.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { Share } from '../../resources/stackBudget.ts';
import type { Feature, Listening, Tracer } from '../../sources/feature.ts';

/** How often the share of stacks is renewed because a first response had none. */
const maxRenewals = 20;

export const secondResponses: Feature = { name: 'second responses', level: 'watch', start: followResponses };

function followResponses({ recorder, registry, stacks }: Tracer): Listening {
  const shares = { write: new Share(), first: new Share(), second: new Share() };
  const reported = new SafeWeakMap<object, true>();
  let renewals = 0;
  const onSecond = (message: object, data: unknown): void => {
    // Another `end` without data is harmless.
    if (!data || typeof data === 'function' || !isResponse(message) || reported.has(message)) return;
    reported.set(message, true);
    const first = registry.of(message)?.ended ?? [];
    if (first.length === 0 && renewals++ < maxRenewals) shares.first = new Share();
    const second = stacks.capture(shares.second, 2) ?? refuse('lines') ?? [];
    const depth = shareHelper(first, second) ? 1 : 0;
    if (second.length > 0) recorder.observe('secondAnswer', stacks.siteOf(second[depth]), { firstSource: stacks.siteOf(first[depth]) });
  };
  const onEnd = (message: object): void => {
    const frames = stacks.capture(shares.first, 2);
    if (frames !== undefined) registry.add(message).ended = frames;
  };
  const onWrite = (message: object): void => {
    if (registry.of(message)?.written === undefined && isResponse(message))
      registry.add(message).written = stacks.capture(shares.write) ?? [];
  };
  return {
    responding(message, method, data) {
      if (method === 'write') onWrite(message);
      else if (message.finished === true) onSecond(message, data);
      else if (method === 'end') onEnd(message);
    },
  };
}

function isResponse(message: object): boolean {
  return dataProperty(message, 'req') !== undefined;
}

/** Whether both responses go through the same function, such as `sendJson`, so that only its callers differ. */
function shareHelper(a: readonly Frame[], b: readonly Frame[]): boolean {
  if (a.length < 2 || b.length < 2) return false;
  return (
    a[0]!.name !== '' &&
    a[0]!.name === b[0]!.name &&
    a[0]!.script === b[0]!.script &&
    (a[1]!.line !== b[1]!.line || a[1]!.column !== b[1]!.column)
  );
}
