// Names the command of a service that a step of a critical path has waited for.

import { countBefore } from '../../model/columns/binarySearch.ts';
import { aggregateOfWait } from '../../model/trace/taskHistory.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { taskKinds } from '../../model/vocabulary.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { endedAt, nameOf, sentAt } from '../attribution/commandFacts.ts';
import { endOfWait } from '../attribution/libraryWaits.ts';
import { type ServiceWait, serviceWaitOf } from '../services/serviceWaits.ts';
import type { PathStep } from './pathSteps.ts';

/** Null if there is none. */
export function commandOfStep(trace: Trace, { what, row, chain, startNs, endNs }: PathStep): Pick<ServiceWait, 'name' | 'basis'> | null {
  if (trace.commands === undefined || what !== 'waited' || row?.kind !== 'wait' || chain === null) return null;
  const kind = taskKinds[trace.tasks.kind[trace.waits.task[row.index]]];
  if (row.index === chain.wait) return serviceWaitOf(trace, chain.wait);
  if (kind !== 'io') return null;
  const [own, middleNs] = [callsOf(trace).byWait.get(chain.wait) ?? [], (startNs + endNs) / 2];
  const running = own[countBefore(own.length, (at) => sentAt(trace, own[at]) <= middleNs) - 1];
  const service = serviceWaitOf(trace, chain.wait);
  if (running === undefined || endedAt(trace, running) < middleNs || endedAt(trace, running) > endOfWait(trace, chain.wait)) return service;
  // The path follows only the member of a combinator that has settled last.
  const isOnPath = aggregateOfWait(trace, chain.wait) < 0 || running.connection === service?.command.connection;
  return isOnPath ? { name: nameOf(trace, running), basis: callsOf(trace).byCommand.get(running)!.basis } : service;
}
