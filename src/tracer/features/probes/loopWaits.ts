// Records the moment at which a `for await` loop first waits, and so returns to the caller of its function.
//
// No probe can stand there. But V8 derives a promise for the wait, and the loop is then the innermost frame of the stack.

import { guarded } from '../../base/guard.ts';
import { createObject } from '../../base/intrinsics.ts';
import { Share, Shares } from '../../resources/stackBudget.ts';
import type { Tracer } from '../../sources/feature.ts';

/** An iterator may derive promises of its own before that. */
const maxStacksPerLoop = 16;

/** @returns the function to call when a loop starts */
export function followLoopWaits({ recorder, promises, stacks }: Tracer): (site: number) => void {
  const shares = new Shares('small', 200);
  const isLoop: Record<string, boolean> = createObject(null);
  const lines: Record<number, string> = createObject(null);
  let share = new Share();
  /** A loop over a generator can start a further loop before it waits. */
  let openLoops = 0;
  let stacksLeft = 0;
  const runningLine = (): string => {
    const frame = stacks.take(share) ? stacks.places?.directCaller() : undefined;
    return frame === undefined ? '' : `${frame.line} ${frame.name} ${frame.script}`;
  };
  const check = (): void => {
    if (isLoop[runningLine()]) {
      recorder.observe('loopWaits', 0, {}, true);
      openLoops--;
    }
    if (--stacksLeft === 0) openLoops = 0;
    if (openLoops === 0) promises.onDerived = undefined;
  };
  return (site) => {
    share = shares.of(`${site}`);
    lines[site] ||= runningLine();
    if (lines[site] === '') return;
    isLoop[lines[site]] = true;
    openLoops++;
    stacksLeft = maxStacksPerLoop;
    promises.onDerived = () => guarded('calls', check);
  };
}
