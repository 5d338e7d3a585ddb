// The values of `--allow`, and which hosts, servers, files and programs each of them covers.

import { realpathSync } from 'node:fs';
import { isIP } from 'node:net';
import { basename, dirname, join, resolve, sep } from 'node:path';
import type { GuardContract } from '../../model/schedule/consent.ts';
import { addressOf, type Peer } from '../../model/schedule/servers.ts';
import { valueOrNull } from '../valueOrNull.ts';

const hostName = /^[\w-]+(?:\.[\w-]+)*\.?$/;
/** `localhost:5432`, `127.0.0.1:5432` or `[::1]:5432`. */
const loopbackServer = /^(?:localhost|127(?:\.\d+){3}|\[::1\]):\d+$/i;
const namesOfLocalhost: readonly string[] = ['localhost', '127.0.0.1', '::1'];

/** A word such as `curl` is taken as a host and as a program, and a value with a separator as a path. */
export class AllowList {
  readonly #cwd: string;
  readonly #values = new Set<string>();
  /** Without links. */
  readonly #paths: string[] = [];

  /** @param cwd - the folder in which relative paths start */
  constructor(cwd: string) {
    this.#cwd = cwd;
  }

  get guard(): GuardContract {
    const values = [...this.#values];
    return { hosts: values.filter((value) => isIP(value) !== 0 || hostName.test(value)), programs: values };
  }

  add(value: string): void {
    this.#values.add(value);
    if (/[\\/]|^\.\.?$/.test(value)) this.#paths.push(withoutLinks(resolve(this.#cwd, value)));
  }

  has(value: string): boolean {
    return this.#values.has(value);
  }

  /** A folder covers everything below it. */
  hasPath(realPath: string): boolean {
    return this.#paths.some((allowed) => isBelow(realPath, allowed));
  }

  hasSiblingOf(realPath: string): boolean {
    return this.#paths.some((allowed) => dirname(allowed) === dirname(realPath));
  }

  /** A host covers all its ports. */
  hasServer(peer: Peer): boolean {
    if (peer.port === null) return this.has(peer.host) || this.hasPath(withoutLinks(peer.host));
    const aliases = namesOfLocalhost.includes(peer.host) ? namesOfLocalhost : [peer.host];
    const hosts = [dialedHostOf(peer), ...aliases];
    return hosts.some((host) => this.has(host) || this.has(addressOf(host, peer.port)));
  }
}

/** The narrowest value that allows a server on this machine. */
export function valueFor(peer: Peer): string {
  const isValid = peer.port === null || loopbackServer.test(peer.address);
  return isValid ? peer.address : dialedHostOf(peer);
}

/** False for a URL, a pattern, and a port of another machine, none of which would allow anything. */
export function isAllowable(value: string): boolean {
  const isShellLine = value.includes(' ');
  if (isShellLine || isIP(value) !== 0 || loopbackServer.test(value)) return true;
  return !/^\w+:\/\/|\*|^[^\\/]+:\d+$/.test(value);
}

/** Whether `path` is `folder`, or is below it. */
export function isBelow(path: string, folder: string): boolean {
  return join(path, sep).startsWith(join(folder, sep));
}

function dialedHostOf({ address }: Peer): string {
  return address.replace(/^\[|\]?:\d+$/g, '');
}

/** Also for a path that does not exist yet. */
function withoutLinks(path: string): string {
  if (path === dirname(path)) return path;
  return valueOrNull(() => realpathSync.native(path)) ?? join(withoutLinks(dirname(path)), basename(path));
}
