// What the simulation and the network guard both know about the lookups of names.

import { hostname } from 'node:os';

/** Whether it is `localhost`, the name of this machine, or a name below one of them. */
export function isOwnName(host: string): boolean {
  return [hostname().toLowerCase(), 'localhost'].some((own) => `.${host.toLowerCase()}`.endsWith(`.${own}`));
}

/** The methods of the prototype of a resolver's handle that ask a DNS server. Each takes a request, and a name or an address. */
export function listQueries(channel: object): readonly string[] {
  return Object.getOwnPropertyNames(channel).filter((name) => /^(?:query|getHostByAddr)/.test(name));
}
