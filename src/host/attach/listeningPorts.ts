// Finds the TCP ports that accept connections to 127.0.0.1, and whether a process owns them. Linux only.

import { readFileSync } from 'node:fs';
import { listOpenFiles } from './nodeProcess.ts';

const listenState = '0A';
/** 127.0.0.1 in both byte orders, and 0.0.0.0. */
const localAddress = /^(?:0100007F|7F000001|00000000):(\w+)$/;

/** `own`: ports on which only this process listens. */
export function listeningPorts(pid: number): { readonly own: readonly number[]; readonly others: readonly number[] } {
  const sockets = readFileSync('/proc/net/tcp', 'latin1').split('\n');
  const files = new Set(listOpenFiles(pid));
  const own: number[] = [];
  const others: number[] = [];
  for (const line of sockets) {
    const { 1: address = '', 3: state, 9: inode } = line.trim().split(/\s+/);
    const port = localAddress.exec(address)?.[1];
    if (state === listenState && port !== undefined) (files.has(`socket:[${inode}]`) ? own : others).push(Number.parseInt(port, 16));
  }
  return { own: own.filter((port) => !others.includes(port)), others };
}
