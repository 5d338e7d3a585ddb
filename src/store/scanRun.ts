// Collects what the index says about some records: their routes, trace ids and addresses. Reads them without replaying them.

import { attempt } from '../model/attempt.ts';
import { servedCodes } from '../model/codes.ts';
import { transportTraits } from '../model/kinds/transports.ts';
import type { RecordedRun } from '../model/stored/recordedRun.ts';
import { hostOf, isLoopback, parseSocketKey } from '../model/texts/socketKeys.ts';
import { transports } from '../model/vocabulary.ts';
import { ignoredRecords, RecordReader } from '../model/wire/readRecords.ts';
import type { Records } from '../model/wire/records.ts';

export interface Requests {
  count: number;
  maxMs: number;
}

/** By which two runs recognize that they have exchanged messages. */
export interface Contacts {
  /** The hosts of its own sockets, and of their peers. A loopback address is replaced by the identity of the machine. */
  readonly addresses: ReadonlySet<string>;
  readonly peers: ReadonlySet<string>;
  readonly traceIds: ReadonlyMap<string, Requests>;
}

export interface RunFacts extends Contacts {
  readonly routes: ReadonlyMap<string, Requests>;
}

/** O(records). Skips the rest of a damaged thread. */
export function scanRun({ manifest: { machine }, threads }: RecordedRun): RunFacts {
  const facts = {
    addresses: new Set<string>(),
    peers: new Set<string>(),
    traceIds: new Map<string, Requests>(),
    routes: new Map<string, Requests>(),
  };
  const nameOf = (address: string): string =>
    isLoopback(hostOf(address)) ? `${machine.hostname} ${machine.instance ?? ''}`.trim() : hostOf(address);
  const endpoint = (transport: number, key: string): void => {
    if (transportTraits[transports[transport]!]?.matching !== 'tcpSockets') return;
    const { local, peer } = parseSocketKey(key);
    if (peer === '') return;
    facts.addresses.add(nameOf(local));
    facts.peers.add(nameOf(peer));
  };
  for (const { frames } of threads) {
    const starts = new Map<number, number>();
    let traceId = '';
    const visitor: Records = {
      ...ignoredRecords,
      endpoint,
      endpointSnapshot: (_, transport, key) => endpoint(transport, key),
      activityStart: (time, id) => void starts.set(id, time),
      lateActivityStart: (time, id, _kind, _name, startedAgo) => void starts.set(id, time - startedAgo),
      traceId(_, text) {
        traceId = text;
      },
      activityEnd(time, id, kind, name) {
        const ms = (time - (starts.get(id) ?? time)) / 1e6;
        if (servedCodes.has(kind)) count(facts.routes, name, ms);
        if (traceId !== '') count(facts.traceIds, traceId, ms);
        starts.delete(id);
        traceId = '';
      },
    };
    const reader = new RecordReader();
    attempt(() => {
      for (const { payload } of frames) reader.read(payload, visitor);
    });
  }
  return facts;
}

function count(all: Map<string, Requests>, key: string, ms: number): void {
  const known = all.get(key) ?? { count: 0, maxMs: 0 };
  all.set(key, { count: known.count + 1, maxMs: Math.max(known.maxMs, ms) });
}

/** One side of a NAT still sees the true address of the other. Through a proxy, only a trace id shows it. */
export function haveTalked(a: Contacts, b: Contacts): boolean {
  const isInB = (own: Iterable<string>, other: { has(text: string): boolean }): boolean => [...own].some((text) => other.has(text));
  return isInB(a.peers, b.addresses) || isInB(a.addresses, b.peers) || isInB(a.traceIds.keys(), b.traceIds);
}
