// What the commands of services say about a block that has read their answers.

import type { SliceIndex, WaitIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { callsOf } from '../attribution/commandCalls.ts';
import { type Point, pointOfEvent, pointOfTask } from '../blocks/blocks.ts';
import { oncePerTrace } from '../oncePerTrace.ts';

/** By block: the wait for the first command that it has answered. */
const waitsByBlock = oncePerTrace((trace) => {
  const found = new Map<SliceIndex, WaitIndex>();
  for (const [{ settle }, { wait }] of callsOf(trace).byCommand) {
    const block = wait < 0 ? undefined : pointOfEvent(trace, settle)?.block;
    if (block !== undefined && !found.has(block)) found.set(block, wait);
  }
  return found;
});

/** The start of that wait, if it is later than `asked`: a promise of a library has only the time of the record before it. */
export function laterCall(trace: Trace, block: SliceIndex, asked: Point | null): Point | null {
  const wait = waitsByBlock(trace).get(block);
  if (wait === undefined || asked === null) return asked;
  const atNs = trace.waits.startNs.at(wait);
  return atNs > asked.atNs && atNs < trace.slices.startNs.at(block) ? (pointOfTask(trace, trace.waits.task[wait], atNs) ?? asked) : asked;
}
