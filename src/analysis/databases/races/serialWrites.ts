// Says whether the requests of a run have written to a database only one after another, so that none of their races could happen.

import { servedCodes } from '../../../model/codes.ts';
import type { Command } from '../../../model/trace/commands.ts';
import type { SpanIndex } from '../../../model/trace/indexes.ts';
import type { Trace } from '../../../model/trace/trace.ts';
import { commandsOf, sentAt } from '../../attribution/commandFacts.ts';
import { allCallsOf } from '../../attribution/mergedCalls.ts';
import { ownerAt } from '../../attribution/owners.ts';
import { isWrite } from '../rowAccesses.ts';
import { readingOf } from '../statements/readings.ts';

/**
 * False if no request has written. Each is compared only with the one that has written before it: if two overlap, a request that writes
 * between them overlaps one of them too. O(commands).
 */
export function hasSerialWrites(trace: Trace): boolean {
  let previous: SpanIndex = -1;
  for (const command of commandsOf(trace)) {
    const request = mayWrite(trace, command) ? requestOf(trace, command) : -1;
    if (request < 0 || request === previous) continue;
    if (previous >= 0 && overlap(trace, previous, request)) return false;
    previous = request;
  }
  return previous >= 0;
}

function mayWrite(trace: Trace, command: Command): boolean {
  const reading = readingOf(trace, command);
  return typeof reading !== 'string' && reading.some((statement) => isWrite({ statement }));
}

/** −1 if it was sent for none. */
function requestOf(trace: Trace, command: Command): SpanIndex {
  const [call] = allCallsOf(trace, command);
  const span = ownerAt(trace, call?.task ?? -1, sentAt(trace, command))?.span ?? -1;
  return servedCodes.has(trace.spans.kind[span]) ? span : -1;
}

function overlap({ spans }: Trace, one: SpanIndex, other: SpanIndex): boolean {
  return spans.startNs.at(one) < spans.endNs.at(other) && spans.startNs.at(other) < spans.endNs.at(one);
}
