// Finds the TCP ports that accept connections, and whether a process owns them. Linux only.

import { readFileSync } from 'node:fs';
import { listOpenFiles } from '../system/processes.ts';
import { valueOrNull } from '../valueOrNull.ts';

const listenState = '0A';
/** 127.0.0.1 in both byte orders, and 0.0.0.0. */
const localAddress = /^(?:0100007F|7F000001|00000000):/;

interface ListeningPorts {
  /** Ports of 127.0.0.1 on which only this process listens. */
  readonly own: readonly number[];
  /** Ports of 127.0.0.1 on which other processes listen. */
  readonly others: readonly number[];
  /** Ports of other addresses on which this process listens. */
  readonly elsewhere: readonly number[];
}

export function listeningPorts(pid: number): ListeningPorts {
  const sockets = readFileSync('/proc/net/tcp', 'latin1') + (valueOrNull(() => readFileSync('/proc/net/tcp6', 'latin1')) ?? '');
  const files = new Set(listOpenFiles(pid));
  const own: number[] = [];
  const others: number[] = [];
  const elsewhere: number[] = [];
  for (const line of sockets.split('\n')) {
    const { 1: address = '', 3: state, 9: inode } = line.trim().split(/\s+/);
    if (state !== listenState) continue;
    const port = Number.parseInt(address.split(':')[1]!, 16);
    const isOwn = files.has(`socket:[${inode}]`);
    if (localAddress.test(address)) (isOwn ? own : others).push(port);
    else if (isOwn) elsewhere.push(port);
  }
  return { own: own.filter((port) => !others.includes(port)), others, elsewhere };
}
