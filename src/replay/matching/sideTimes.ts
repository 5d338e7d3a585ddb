// Checks whether two sides of byte streams can be peers: no byte may be read before it was written.

import type { StreamSide } from './streamSides.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** O(rows of both sides). */
export function haveConsistentTimes(one: StreamSide, other: StreamSide): boolean {
  return isReadAfterWritten(one, other) && isReadAfterWritten(other, one);
}

function isReadAfterWritten(writer: StreamSide, reader: StreamSide): boolean {
  const from = writer.threadEndpoints[0];
  const to = reader.threadEndpoints[0];
  const slackNs = from.thread === to.thread ? 0 : from.of.clockErrorNs + to.of.clockErrorNs;
  let written = 0;
  let next = 0;
  for (const row of to.in) {
    const timeNs = to.of.operations.timeNs[row] + slackNs;
    for (; next < from.out.length && from.of.operations.timeNs[from.out[next]] <= timeNs; next++) written = endOfRow(from, from.out[next]);
    if (endOfRow(to, row) > written && !mayHaveLost(from, timeNs)) return false;
  }
  return true;
}

/** Whether records at this time may be missing. */
function mayHaveLost({ of }: ThreadEndpoint, timeNs: number): boolean {
  return !of.complete && of.endedNs < timeNs;
}

function endOfRow({ of: { operations } }: ThreadEndpoint, row: number): number {
  return operations.start[row] + operations.bytes[row];
}
