// Names a peer that was not traced after its service, if its protocol was decoded.

import type { StringIndex } from '../model/trace/indexes.ts';
import type { Trace } from '../model/trace/trace.ts';
import { oncePerTrace } from './oncePerTrace.ts';

/** `Postgres` for `127.0.0.1:5432`. If the run has several such servers, each keeps its address after that name. */
export function peerName(trace: Trace, peer: StringIndex): string {
  return namesOf(trace).get(peer) ?? trace.strings[peer];
}

const namesOf = oncePerTrace(({ commands = [], strings }): ReadonlyMap<StringIndex, string> => {
  const services = new Map(commands.filter(({ peer }) => peer !== 0).map(({ peer, service }) => [peer, service]));
  const addresses = Map.groupBy(services.keys(), (peer) => services.get(peer));
  return new Map(
    Array.from(services, ([peer, service]) => [peer, addresses.get(service)!.length === 1 ? service : `${service} ${strings[peer]}`]),
  );
});
