// Finds the TCP ports that accept connections, and whether a process owns them. Linux only.

import { readFileSync } from 'node:fs';
import { SocketAddress } from 'node:net';
import { endianness } from 'node:os';
import { listOpenFiles } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';

export interface Address {
  readonly host: string;
  readonly port: number;
}

interface ListeningPorts {
  /** The addresses at which only this process listens. */
  readonly own: readonly Address[];
  /** The ports of 127.0.0.1 on which other processes listen. */
  readonly others: readonly number[];
}

const listenState = '0A';

export function listeningPorts(pid: number): ListeningPorts {
  const table = readFileSync('/proc/net/tcp', 'latin1') + (valueOrNull(() => readFileSync('/proc/net/tcp6', 'latin1')) ?? '');
  const files = new Set(listOpenFiles(pid));
  const own: Address[] = [];
  const others: number[] = [];
  for (const line of table.split('\n')) {
    const { 1: local = '', 3: state, 9: inode } = line.trim().split(/\s+/);
    if (state !== listenState) continue;
    const address = parseAddress(local);
    if (files.has(`socket:[${inode}]`)) own.push(address);
    else if (['127.0.0.1', '0.0.0.0'].includes(address.host)) others.push(address.port);
  }
  return { own: own.filter(({ port }) => !others.includes(port)), others };
}

/** The kernel prints each four bytes of an address as a number: `0100007F:2405` is 127.0.0.1:9221. */
function parseAddress(text: string): Address {
  const [hex = '', port = ''] = text.split(':');
  const bytes = Buffer.from(hex, 'hex');
  if (endianness() === 'LE') bytes.swap32();
  const groups = bytes.toString('hex').match(/.{4}/g)!;
  const host = bytes.length === 4 ? bytes.join('.') : new SocketAddress({ address: groups.join(':'), family: 'ipv6' }).address;
  return { host, port: Number.parseInt(port, 16) };
}
