// Finds the responses after which code in the context of one request has resumed another request.
//
// Such a **handover** is the release of a lock or a connection, or else the result of a job that a queue has run in the wrong context.

import { functionCodes, taskCode } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Command } from '../../model/trace/commands.ts';
import type { SliceIndex, SpanIndex } from '../../model/trace/indexes.ts';
import type { Trace } from '../../model/trace/trace.ts';
import { oncePerTrace } from '../oncePerTrace.ts';
import { connectionsOf, sentAt } from './commandFacts.ts';
import { causesOf } from './joinedWork.ts';
import { isHandedOver, ledBy, linksOf, sliceAt } from './sliceLinks.ts';

export interface Handovers {
  /** The slices that a handover has resumed, in their order. */
  readonly resumed: readonly SliceIndex[];
  /** The resumed slices that received a connection, and write the next command on it. */
  readonly grants: ReadonlySet<SliceIndex>;
  /** The commands whose response has resumed the code that writes the next command on their connection. */
  readonly continued: ReadonlySet<SpanIndex>;
}

/** O(slices). */
export const handoversOf: (trace: Trace) => Handovers = oncePerTrace((trace) => {
  const links = linksOf(trace);
  const resumed: SliceIndex[] = [];
  for (let slice = 0; slice < trace.slices.count; slice++) if (isHandedOver(trace, links, slice)) resumed.push(slice);

  const grants = new Set<SliceIndex>();
  const continued = new Set<SpanIndex>();
  for (const commands of connectionsOf(trace))
    for (let at = 1; at < commands.length; at++) {
      const previous = commands[at - 1];
      const first = firstReaction(trace, sliceAt(trace, commands[at].writtenIn, sentAt(trace, commands[at])));
      if (first < 0) continue;
      if (links.response[first] === previous.span) continued.add(previous.span);
      const waker = links.wokenIn[first];
      if (!isHandedOver(trace, links, first) || links.context[waker] !== contextOfAsker(trace, previous)) continue;
      // A promise that follows another one has the same waker.
      for (let slice = first; links.wokenIn[slice] === waker; slice = links.begunIn[slice]) grants.add(slice);
    }
  return { resumed, grants, continued };
});

/** −1 if it has none, or if that is unknown. */
export function contextOfAsker(trace: Trace, { asker }: Command): SpanIndex {
  return asker === null ? -1 : (linksOf(trace).context[sliceAt(trace, asker.task, asker.atNs)] ?? -1);
}

/** Goes back through promises that have resumed each other, up to a response, a handover or a callback. */
export function firstReaction(trace: Trace, slice: SliceIndex): SliceIndex {
  const links = linksOf(trace);
  let first = slice;
  while (isReaction(trace, first) && links.response[first] < 0 && !isHandedOver(trace, links, first)) {
    const earlier = ledBy(links, first);
    if (earlier < 0 || links.turn[earlier] !== links.turn[first]) break;
    first = earlier;
  }
  return first;
}

function isReaction({ tasks, slices }: Trace, slice: SliceIndex): boolean {
  const kind = tasks.kind[slices.task[slice]];
  return kind === taskCode.promise || functionCodes.has(kind);
}

/** By command or outgoing call: the contexts of the code that has got its response, and −1 if that code has led to a handover. */
const receiversOf = oncePerTrace((trace): ReadonlyMap<SpanIndex, ReadonlySet<SpanIndex>> => {
  const { wokenIn, response, context } = linksOf(trace);
  const { resumed, grants } = handoversOf(trace);
  const leadsToHandover = new Uint8Array(trace.slices.count);
  for (const slice of resumed) if (!grants.has(slice)) leadsToHandover[wokenIn[slice]] = 1;

  const receivers = new Map<SpanIndex, Set<SpanIndex>>();
  const receiversOfSpan = (span: SpanIndex): Set<SpanIndex> => entryOf(receivers, span, () => new Set());
  for (let slice = trace.slices.count - 1; slice >= 0; slice--) {
    if (response[slice] >= 0 && context[slice] >= 0) receiversOfSpan(response[slice]).add(context[slice]);
    if (leadsToHandover[slice] === 0) continue;
    for (const cause of causesOf(trace, slice)) {
      if (cause.slice >= 0) leadsToHandover[cause.slice] = 1;
      if (cause.response >= 0) receiversOfSpan(cause.response).add(-1);
    }
  }
  return receivers;
});

/** Whether a response has reached another request than that of `context`, at once or after further work. */
export function isContested(trace: Trace, span: SpanIndex, context: SpanIndex): boolean {
  const receivers = receiversOf(trace).get(span) ?? [];
  return [...receivers].some((each) => each === -1 || each !== context);
}
