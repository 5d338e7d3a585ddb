// Passes the error of a held call to the `catch` blocks that were around it. See transform/instances/holdCatches.ts.

import { holdTraits } from '../../../model/source/holdProbes.ts';
import { callTraits } from '../../../model/source/instanceProbes.ts';
import { SafeWeakMap } from '../../base/intrinsics.ts';
import type { CallStack } from './callStack.ts';
import { Frame, noFacts } from './frame.ts';

/** A `try` statement. With an error, only its `catch` runs. */
export type Attempt = (thrown?: readonly [error: unknown]) => unknown;

export const latestAttempts: SafeWeakMap<Frame, Attempt> = new SafeWeakMap();

/** `body`: that of the frame, which is still on the stack. From a caller that awaits on, the promise carries the error. */
export function surroundWithCatches(frame: Frame, body: () => unknown, stack: CallStack): () => unknown {
  let [run, isPassedUp] = [body, true];
  for (let at = frame.caller!; at.site !== 0; at = at.caller!) {
    if (at.callTraits & holdTraits.isCaught) run = catching(run, at, stack);
    if (isPassedUp && at.callTraits & (holdTraits.isAwaited | holdTraits.isAwaitedIndirectly)) break;
    isPassedUp &&= (at.callTraits & callTraits.isReturned) !== 0;
  }
  return run;
}

function catching(run: () => unknown, caller: Frame, stack: CallStack): () => unknown {
  const [attempt, { site, owner, node, transit }] = [latestAttempts.get(caller)!, caller];
  return () => {
    try {
      return run();
    } catch (error) {
      const frame = Object.assign(new Frame(site, noFacts, stack.top), { owner, node, transit });
      stack.top = frame;
      frame.base = owner && frame;
      try {
        return attempt([error]);
      } finally {
        stack.top = frame.caller!;
      }
    }
  };
}
