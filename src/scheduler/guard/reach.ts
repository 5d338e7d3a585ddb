// Decides which names and addresses a guarded thread may reach.

import { readFileSync } from 'node:fs';
import { BlockList, isIP } from 'node:net';
import { networkInterfaces } from 'node:os';
import { join } from 'node:path';
import { isOwnName } from '../lookups.ts';

/** Taken before the program can replace it. */
const { lookup } = process.getBuiltinModule('node:dns');

export class Reach {
  readonly #local = new BlockList();
  readonly #allowed = new BlockList();
  /** Those in `#allowed`, which would grow with each lookup. */
  readonly #allowedAddresses = new Set<string>();
  readonly #allowedNames: ReadonlySet<string>;
  /** A library can keep a proxy that the program has since removed from its environment. */
  readonly #proxiesAtStart = proxiesIn(process.env);
  #resolving: Promise<unknown> | undefined;
  #hasResolved: boolean;

  constructor(allowedHosts: readonly string[]) {
    const hosts = allowedHosts.map(normalize);
    this.#allowedNames = new Set(hosts.filter((host) => isIP(host) === 0));
    this.#hasResolved = this.#allowedNames.size === 0;
    this.allowAddresses(hosts);

    this.#local.addSubnet('127.0.0.0', 8);
    for (const address of ['::1', '0.0.0.0', '::', ...ownAddresses()]) this.#local.addAddress(address, familyOf(address));
  }

  /** Ignores what is no address. */
  allowAddresses(addresses: readonly string[]): void {
    for (const address of addresses.map(normalize)) {
      if (isIP(address) === 0 || this.#allowedAddresses.has(address)) continue;
      this.#allowedAddresses.add(address);
      this.#allowed.addAddress(address, familyOf(address));
    }
  }

  isAllowedName(name: string): boolean {
    return this.#allowedNames.has(normalize(name));
  }

  hasAddress(address: string): boolean {
    return contains(this.#local, address) || contains(this.#allowed, address);
  }

  /** The addresses within reach that this machine knows for a name, without DNS. */
  addressesOf(name: string): readonly string[] {
    const listed = readHostsFile(normalize(name)).filter((address) => this.hasAddress(address));
    return listed.length === 0 && isOwnName(normalize(name)) ? ['127.0.0.1', '::1'] : listed;
  }

  /** Whether the hosts file has addresses of this family for a name, all of them within reach. The family 0 stands for both. */
  isInHostsFile(name: string, family: number): boolean {
    const listed = readHostsFile(name.toLowerCase()).filter((address) => family === 0 || isIP(address) === family);
    return listed.length > 0 && listed.every((address) => this.hasAddress(address));
  }

  /** A proxy on this machine would forward a request to any host. It is within reach only if its host is allowed. */
  isLocalProxy(address: string, port: number): boolean {
    if (!contains(this.#local, address) || contains(this.#allowed, address)) return false;
    const isHere = ({ host }: ProxyServer): boolean => contains(this.#local, host) || this.addressesOf(host).length > 0;
    return [...this.#proxiesAtStart, ...proxiesIn(process.env)].some((proxy) => proxy.port === port && isHere(proxy));
  }

  /** The program may know an address of an allowed name from elsewhere, such as another process. Calls back at once if it can. */
  afterResolvingNames(callback: () => void): void {
    if (this.#hasResolved) {
      callback();
      return;
    }
    // The guard of lookups allows the answers.
    this.#resolving ??= Promise.all([...this.#allowedNames].map((name) => new Promise((resolve) => lookup(name, { all: true }, resolve))));
    void this.#resolving.then(() => {
      this.#hasResolved = true;
      callback();
    });
  }
}

/** Removes the brackets and the zone of an IPv6 address, and the final dot of a name. */
function normalize(host: string): string {
  return host.toLowerCase().replace(/^\[|\]$|%.*$|\.$/g, '');
}

function familyOf(address: string): 'ipv4' | 'ipv6' {
  return address.includes(':') ? 'ipv6' : 'ipv4';
}

/** A `BlockList` knows all spellings of an address, including IPv4 mapped to IPv6. */
function contains(list: BlockList, address: string): boolean {
  return list.check(normalize(address), familyOf(address));
}

function ownAddresses(): readonly string[] {
  try {
    return Object.values(networkInterfaces()).flatMap((entries = []) => entries.map(({ address }) => address));
  } catch {
    // Some sandboxes forbid the call.
    return [];
  }
}

/** The addresses that the hosts file has for a name. */
function readHostsFile(name: string): readonly string[] {
  const path = process.platform === 'win32' ? join(process.env.SystemRoot ?? 'C:\\Windows', 'System32/drivers/etc/hosts') : '/etc/hosts';
  try {
    const lines = readFileSync(path, 'utf8').toLowerCase().split('\n');
    const entries = lines.filter((line) => line.includes(name)).map((line) => line.split('#')[0]!.trim().split(/\s+/));
    return entries.filter((entry) => entry.includes(name, 1)).map(([address]) => address!);
  } catch {
    return [];
  }
}

interface ProxyServer {
  readonly host: string;
  readonly port: number;
}

/** Also matches those of single tools, such as `npm_config_https_proxy` and `GLOBAL_AGENT_HTTP_PROXY`. */
const proxyVariable = /(?:^|_)(?:https?|all|grpc|npm_config)_proxy$/i;

function proxiesIn(environment: NodeJS.ProcessEnv): readonly ProxyServer[] {
  const names = Object.keys(environment).filter((name) => proxyVariable.test(name));
  return names.flatMap((name) => parseProxy(environment[name] ?? ''));
}

function parseProxy(value: string): readonly ProxyServer[] {
  const address = value.includes('://') ? value : `http://${value}`;
  if (!URL.canParse(address)) return [];

  const { hostname, port, protocol } = new URL(address);
  const defaultPort = protocol.startsWith('socks') ? 1080 : protocol === 'https:' ? 443 : 80;
  return [{ host: hostname, port: port === '' ? defaultPort : Number(port) }];
}
