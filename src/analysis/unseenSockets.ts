// Finds the addons of a run whose sockets the tracer can't see. With one of them, no two events are known to be concurrent.

import type { Trace } from '../model/trace/trace.ts';
import { observationsOf } from './observations.ts';
import { oncePerTrace } from './oncePerTrace.ts';

export const addonsWithSockets: (trace: Trace) => readonly string[] = oncePerTrace((trace) => [
  ...new Set(observationsOf(trace, 'addonWithSockets').map(({ name }) => name)),
]);

export function hasUnseenSockets(trace: Trace): boolean {
  return addonsWithSockets(trace).length > 0;
}
