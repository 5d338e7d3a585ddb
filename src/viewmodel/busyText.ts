// Says why a thread could not run something else: with what it was busy and for which request or test, or what held it up.

import { offCpuParts, timeByState } from '../analysis/account/threadStates.ts';
import { exactNameOf } from '../analysis/activities/exactName.ts';
import { busyTime } from '../analysis/blocks/blocks.ts';
import { type BusyCode, busiestCode, sleepingCode } from '../analysis/path/busyCode.ts';
import type { ThreadIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import type { Nanoseconds } from '../model/units.ts';
import { withOffCpu } from '../text/describeOffCpu.ts';
import { displayName } from '../text/displayName.ts';
import { t } from '../text/translate.ts';

function nameOfCode({ name }: BusyCode): string {
  return name === '' ? t('synchronous code') : name;
}

/** `countPackings, working for PUT /orders/27`. Null if no code with records ran in that time. */
function describeBusyCode(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): string | null {
  const code = busiestCode(trace, thread, fromNs, toNs);
  if (code === null) return null;
  const name = displayName(nameOfCode(code));
  return code.span < 0 ? name : t('{0}, working for {1}', name, exactNameOf(trace, code.span));
}

/** Continues "its thread": `was busy with sign`. Null if no state has taken most of the time, or the thread was idle. */
export function describeDelay(trace: Trace, thread: ThreadIndex, fromNs: Nanoseconds, toNs: Nanoseconds): string | null {
  const times = timeByState(trace, thread, fromNs, toNs);
  const { running, cpuWait, blocked, offCpu, stopped, tracer } = times;
  const ns = toNs - fromNs;
  if (stopped > ns / 2) return t('was stopped');
  if (tracer > ns / 2) return t('worked for the tracer');
  const isBusy = busyTime(trace, thread, fromNs, toNs) > ns / 2;
  const code = isBusy ? describeBusyCode(trace, thread, fromNs, toNs) : sleepingCode(trace, thread, fromNs, toNs)?.name;
  if (code) return withOffCpu(t('was busy with {0}', code), { ns, ...offCpuParts(times) });
  if (cpuWait > ns / 2) return t('waited for a CPU');
  if (blocked > ns / 2) return t('was blocked in a call');
  if (offCpu > ns / 2) return t('was not on a CPU');
  return running > ns / 2 ? t('was busy') : null;
}
