// Keeps the names that are out of reach from DNS, and learns the addresses of the allowed ones.

import { syncBuiltinESMExports } from 'node:module';
import { isIP } from 'node:net';
import { promisify } from 'node:util';
import { bindingWithoutWarning } from '../../tracer/base/bindingWithoutWarning.ts';
import { intercept, interceptOnce } from '../../tracer/base/patch.ts';
import { listQueries } from '../lookups.ts';
import type { Reach } from './reach.ts';
import { complete, explainToCaller, type NativeRequest, type ReportRefusal, reasonFor, statusOf } from './refusals.ts';

/** The handle of a `dns.Resolver`. */
interface Channel {
  getServers(): readonly (readonly [address: string, port: number])[];
}

type Arguments = [request: NativeRequest, host: string, ...rest: unknown[]];
type Refuse = (request: NativeRequest, status: number | string, host: string, port?: number) => number;

const dns = process.getBuiltinModule('node:dns');
const familyByQuery: Readonly<Record<string, number>> = { queryA: 4, queryAaaa: 6 };

export function guardLookups(reach: Reach, report: ReportRefusal): void {
  const binding = bindingWithoutWarning('cares_wrap');
  const refuse: Refuse = (request, status, host, port) => {
    report(host, port ?? null);
    explainToCaller(request, reasonFor(host));
    complete(request, status);
    return 0;
  };
  guardSystemLookups(binding, reach, refuse);
  redirectPromises();
  guardQueries(Reflect.get(binding, 'ChannelWrap').prototype, reach, refuse);
}

/** `dns.lookup`, which sockets use, and `dns.lookupService`. */
function guardSystemLookups(binding: object, reach: Reach, refuse: Refuse): void {
  intercept<object, Arguments>(binding, 'getaddrinfo', (lookUp, self, args) => {
    const [request, name, family] = args;
    if (reach.isAllowedName(name)) allowAnswer(request, reach);
    // The system decides the order of the addresses of `localhost`.
    // It also answers from the hosts file without DNS, and a replay without the guard then has the same callbacks.
    if (reach.isAllowedName(name) || name === 'localhost' || reach.isInHostsFile(name, family as number)) return lookUp.apply(self, args);

    const known = reach.addressesOf(name);
    if (known.length === 0) return refuse(request, statusOf('EAI_NONAME'), name);
    const addresses = known.filter((address) => family === 0 || isIP(address) === family);
    complete(request, addresses.length === 0 ? statusOf('EAI_NONAME') : 0, addresses);
    return 0;
  });

  intercept<object, Arguments>(binding, 'getnameinfo', (lookUp, self, args) => {
    const [request, address] = args;
    return reach.hasAddress(address) ? lookUp.apply(self, args) : refuse(request, statusOf('EAI_NONAME'), address);
  });
}

/** `dns.promises` keeps the native functions that it has found when it was loaded, which may have been before the guard. */
function redirectPromises(): void {
  for (const name of ['lookup', 'lookupService'] as const) {
    const guarded = promisify(dns[name]);
    intercept(dns.promises, name, (_unguarded, self, args) => Reflect.apply(guarded, self, args));
  }
  syncBuiltinESMExports();
}

/** `dns.resolve` and its variants, which send their own packets to a server that the program can choose. */
function guardQueries(prototype: object, reach: Reach, refuse: Refuse): void {
  for (const method of listQueries(prototype))
    intercept<Channel, Arguments>(prototype, method, (query, channel, args) => {
      const [request, host] = args;
      // The records of a service, such as `_mongodb._tcp.db.example`, belong to its host.
      const isAllowed = isIP(host) === 0 ? reach.isAllowedName(host.replace(/^(?:_[^.]+\.)+/, '')) : reach.hasAddress(host);
      if (isAllowed) {
        const server = findServerOutOfReach(channel, reach);
        if (server !== undefined) return refuse(request, 'ECONNREFUSED', ...server);
        if (method in familyByQuery) allowAnswer(request, reach);
        return query.apply(channel, args);
      }

      const known = reach.addressesOf(host);
      if (known.length === 0) return refuse(request, 'ENOTFOUND', host);
      const addresses = known.filter((address) => isIP(address) === familyByQuery[method]);
      const timesToLive = addresses.map(() => 0);
      complete(request, addresses.length === 0 ? 'ENODATA' : 0, addresses, timesToLive);
      return 0;
    });
}

function allowAnswer(request: NativeRequest, reach: Reach): void {
  interceptOnce(request, 'oncomplete', ([error, addresses]) => {
    if (!error) reach.allowAddresses(addresses as string[]);
  });
}

/** The servers of the system may be asked for an allowed name, wherever they are. */
function findServerOutOfReach(channel: Channel, reach: Reach): readonly [address: string, port: number] | undefined {
  const ofSystem = (Reflect.get(new dns.Resolver(), '_handle') as Channel).getServers().map(String);
  return channel.getServers().find((server) => !reach.hasAddress(server[0]) && !ofSystem.includes(String(server)));
}
