// Hops: the edges of the graph of waits that lead to a moment within a block.

import { eventCode, transportCode } from '../../model/codes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { eventKinds, taskKinds } from '../../model/vocabulary.ts';
import { arrivalsIn, originOf } from '../blocks/arrivals.ts';
import type { Point } from '../blocks/blocks.ts';
import { type Dependency, directDependenciesOf } from '../path/directDependencies.ts';

export interface Hop extends Dependency {
  /** The start of the block that the hop leads to, or an arrival in it. */
  readonly to: Point;
}

/** The latest first. If nothing has arrived in the block yet, this includes the arrivals that it was called for. */
export function hopsInto(trace: Trace, { block, atNs }: Point): readonly Hop[] {
  const { events, slices } = trace;
  const startNs = slices.startNs.at(block);
  const arrived = arrivalsIn(trace, block, atNs + 1).flatMap((event): Hop[] => {
    const from = originOf(trace, event);
    const what = eventKinds[events.kind[event]] === 'join' ? 'waited' : 'message';
    const to = { block, atNs: events.timeNs.at(event) };
    return from === null || from.block === block ? [] : [{ ...from, what, event, isPresumed: false, to }];
  });
  const others = directDependenciesOf(trace, block).flatMap((dependency, at): Hop[] => {
    const isArrival = dependency.event >= 0 && dependency.what !== 'started';
    if (isArrival && arrived.length > 0) return [];
    // A block is ready only after its latest dependency.
    const what = dependency.what === 'ready' && at > 0 ? 'waited' : dependency.what;
    return [{ ...dependency, what, to: { block, atNs: isArrival ? events.timeNs.at(dependency.event) : startNs } }];
  });
  return [...arrived.reverse(), ...others].sort((a, b) => b.atNs - a.atNs);
}

/** From the send of the job or message whose handler has last started in the block. Its library's reads only lead to the broker. */
export function handoffHop(trace: Trace, point: Point): Hop | undefined {
  const { kind, detail } = trace.events;
  const isHandoff = (event: number): boolean => kind[event] === eventCode.receive && detail[event] === transportCode.broker;
  const last = arrivalsIn(trace, point.block, point.atNs + 1).findLast(isHandoff);
  return last === undefined ? undefined : hopsInto(trace, point).find(({ event }) => event === last);
}

/** The hop that made the code run. A message in a queue is the cause of its handler, although the previous handler ended later. */
export function decidingHop(trace: Trace, point: Point): Hop | undefined {
  const hops = hopsInto(trace, point);
  const isHandler = taskKinds[trace.tasks.kind[trace.slices.task[point.block]]] === 'io';
  return ((isHandler || hops[0]?.isPresumed) && hops.find(({ event }) => event >= 0)) || hops[0];
}
