// Decides which put a take of the same key belongs to. What is ambiguous, or may have lost records, stays unlinked.

import { linkTraits } from '../../model/kinds/linkKinds.ts';
import type { TimeRange } from '../../model/trace/excerpt.ts';
import { createGapTest } from '../../model/trace/gapTest.ts';
import type { RecordedLink, ThreadMessages } from './messageOperations.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

export interface LinkEnd {
  readonly recorded: RecordedLink;
  readonly endpoint: ThreadEndpoint;
  /** Of its write or read; −1 if that has no record. */
  readonly row: number;
  readonly timeNs: number;
}

type Pair = readonly [put: LinkEnd, take: LinkEnd];

/** A put without a record may have been on its way for this long before the recorded one. */
const overtakingNs = 1e9;

/** The function takes all ends of one key. O(ends log (ends + gaps)). */
export function createJoin(threads: readonly ThreadMessages[]): (ends: readonly LinkEnd[]) => readonly Pair[] {
  const lacksRecords = createGapTest(threads.flatMap(missingTimesOf));
  const hasWatched = threads.some((thread) => thread.hasWatched === true);
  const isCertain = ([put, take]: Pair): boolean =>
    put.row >= 0 && take.row >= 0 && canPrecede(put, take) && !lacksRecords(put.timeNs - overtakingNs, take.timeNs);
  return (ends) => {
    const { isByContents } = linkTraits[ends[0].recorded.link];
    // Level `watch` omits messages, and any of them may have had the same contents.
    if (isByContents && hasWatched) return [];
    const { put: puts = [], take: takes = [] } = Object.groupBy(
      ends.toSorted((a, b) => a.timeNs - b.timeNs),
      ({ recorded }) => recorded.role,
    );
    if (puts.length === 0) return [];
    const isOrdered = isByContents && puts.every(({ endpoint }) => endpoint === puts[0].endpoint);
    return [...Map.groupBy(takes, ({ endpoint }) => endpoint).values()]
      .flatMap((own): readonly Pair[] => {
        if (isOrdered && own.length === puts.length) return own.map((take, at) => [puts[at], take]);
        const early = own.filter((take) => puts.length === 1 || !canPrecede(puts[1], take));
        // A subscriber gets a publication once, so a further one has a publisher that was not traced.
        return isByContents && early.length > 1 ? [] : early.map((take) => [puts[0], take]);
      })
      .filter(isCertain);
  };
}

function canPrecede(put: LinkEnd, take: LinkEnd): boolean {
  const [from, to] = [put.endpoint, take.endpoint];
  if (from.thread === to.thread && put.row >= 0 && take.row >= 0) return put.row < take.row;
  return put.timeNs <= take.timeNs + from.of.clockErrorNs + to.of.clockErrorNs;
}

/** A thread that was killed may lack the records after its last one. */
function missingTimesOf({ gaps = [], complete, endedNs }: ThreadMessages): readonly TimeRange[] {
  return complete || gaps.length > 0 ? gaps : [{ fromNs: endedNs, toNs: endedNs }];
}
