// Says what the name of a step of the critical path does not: a command, the reason of a back-off, or the package or callback that ran.

import { timeInLibuvQueue } from '../../analysis/account/queuedTime.ts';
import { reasonOfBackOff } from '../../analysis/calls/retries.ts';
import { codeBesideTick, synchronousCodeOf } from '../../analysis/path/codeOfStep.ts';
import { commandOfStep } from '../../analysis/path/commandOfStep.ts';
import type { PathPart } from '../../analysis/path/pathParts.ts';
import { offCpuOfStep, type PathStep } from '../../analysis/path/pathSteps.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { translateText } from '../../text/translate.ts';

/** A short step is not told apart by its command, because thousands of different ones would each be too small to be listed. */
export function detailOfStep(trace: Trace, step: PathStep, isShort = false): Partial<PathPart> {
  return { ...offCpuOfStep(trace, step), ...((isShort ? null : purposeOfWait(trace, step)) ?? detailOfCode(trace, step)) };
}

function purposeOfWait(trace: Trace, step: PathStep): Partial<PathPart> | null {
  const { what, row } = step;
  const command = commandOfStep(trace, step);
  if (command !== null) return { detail: `${command.basis === 'recorded' ? '' : 'probably '}for ${command.name}` };
  if (what === 'waited' && row?.kind === 'wait' && timeInLibuvQueue(trace, row.index) > (step.endNs - step.startNs) / 2)
    return { detail: 'mostly in the queue of the libuv thread pool' };
  const backOff = what === 'waited' && row?.kind === 'wait' ? reasonOfBackOff(trace, trace.waits.task[row.index]!) : null;
  return backOff === null ? null : { detail: `in a back-off after ${translateText(backOff)}` };
}

function detailOfCode(trace: Trace, step: PathStep): Partial<PathPart> {
  const beside = codeBesideTick(trace, step);
  if (beside !== null) return { beside, detail: `for a repeating timer, or for ${beside} in another thread` };
  const isDelay = step.what === 'ready' || step.what === 'message';
  const code = step.what === 'ran' || isDelay ? synchronousCodeOf(trace, step) : undefined;
  if (code !== undefined && isDelay) return { detail: `because its thread was busy with ${code.name}` };
  if (code?.isPackage) return { detail: `in ${code.name}` };
  return code === undefined ? {} : { name: code.name, location: code.location };
}
