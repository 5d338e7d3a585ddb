// Records the code that writes to an HTTP response that has ended, and the code that ended it. Also keeps the code that began a response.

import { SafeWeakMap } from '../../base/intrinsics.ts';
import { observe } from '../../base/patch.ts';
import { dataProperty } from '../../base/properties.ts';
import { refuse } from '../../base/refusals.ts';
import type { Frame } from '../../loading/stackCorrector.ts';
import { Share } from '../../resources/stackBudget.ts';
import { refusedFrames } from '../../resources/userStacks.ts';
import type { Feature, Tracer } from '../../sources/feature.ts';

interface Message {
  readonly finished: boolean;
}

const name = 'second responses';
/** How often the share of stacks is renewed because a first response had none. */
const maxRenewals = 20;

export const secondResponses: Feature = {
  name,
  level: 'watch',
  start(tracer) {
    let isPatched = false;
    return {
      // Other programs need not load `node:http`.
      requestReceived() {
        if (isPatched || !tracer.recorder.hasFullDetail) return;
        isPatched = true;
        observeResponses(tracer);
      },
    };
  },
};

function observeResponses({ recorder, registry, stacks }: Tracer): void {
  const shares = { write: new Share(), first: new Share(), second: new Share() };
  const reported = new SafeWeakMap<object, true>();
  let renewals = 0;
  const onSecond = (message: Message | undefined, { 0: data }: readonly unknown[]): void => {
    // Another `end` without data is harmless.
    if (message?.finished !== true || !data || typeof data === 'function' || !isResponse(message) || reported.has(message)) return;
    reported.set(message, true);
    const first = registry.of(message)?.ended ?? [];
    if (first.length === 0 && renewals++ < maxRenewals) shares.first = new Share();
    const second = stacks.capture(shares.second, 2) ?? refuse('lines') ?? [];
    const depth = shareHelper(first, second) ? 1 : 0;
    if (second.length > 0) recorder.observe('secondAnswer', stacks.siteOf(second[depth]), { firstSource: stacks.siteOf(first[depth]) });
  };
  const onEnd = (message: Message | undefined, args: readonly unknown[]): void => {
    if (message?.finished !== false) return onSecond(message, args);
    const frames = stacks.capture(shares.first, 2);
    if (frames !== undefined) registry.add(message).ended = frames;
  };
  const onWrite = (message: Message): void => {
    if (registry.of(message)?.written === undefined && isResponse(message))
      registry.add(message).written = stacks.capture(shares.write) ?? refusedFrames;
  };
  const { OutgoingMessage, ServerResponse } = process.getBuiltinModule('node:http');
  const options = { needsFullDetail: true, raisesLimit: true };
  const onHeader = { ...options, before: onSecond };
  observe(name, OutgoingMessage.prototype, 'end', { ...options, before: onEnd });
  observe(name, OutgoingMessage.prototype, 'write', { ...options, before: onWrite });
  observe(name, OutgoingMessage.prototype, 'setHeader', onHeader);
  // `writeHeader` is an alias of `writeHead`. If it were another function, stacks would have its name.
  observe(name, ServerResponse.prototype, 'writeHeader', onHeader);
  observe(name, ServerResponse.prototype, 'writeHead', onHeader);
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
