// Names the packets with which Engine.IO and Socket.IO open a connection and keep it alive.

import { textOf } from './jsonNames.ts';

/** What a connection is known to speak. Socket.IO runs on Engine.IO, whose own messages can be any text. */
export type EngineIoLayer = 'none' | 'engine' | 'socket';

const longestStartBytes = 10;

/** `line`: the first line of an HTTP request, in lower case. */
export function layerOfRequest(line: string): EngineIoLayer {
  if (!line.includes('?eio=') && !line.includes('&eio=')) return 'none';
  return line.includes('/socket.io/') ? 'socket' : 'engine';
}

/** Empty for any other packet. A single digit is such a packet only on a connection that is known to speak Engine.IO. */
export function nameInEngineIo(head: Uint8Array, start: number, end: number, layer: EngineIoLayer): string {
  if (start >= end || head[start]! < 0x30 || head[start]! > 0x36) return '';
  const text = textOf(head, start, end - start < longestStartBytes ? end : start + longestStartBytes);
  if (text.startsWith('0{"sid":"')) return 'open';
  if (text === '40{"sid":"' || (layer === 'socket' && text.startsWith('40'))) return 'connect';
  if (text === '2probe' || text === '3probe') return 'probe';
  if (layer === 'none') return '';
  return text === '2' ? 'ping' : text === '3' ? 'pong' : text === '5' ? 'upgrade' : text === '6' ? 'noop' : '';
}
