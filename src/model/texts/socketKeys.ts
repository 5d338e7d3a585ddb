// Parses the keys of TCP sockets and their addresses. For the format, see docs/format.md.

export interface SocketKey {
  /** Both are empty if unknown. */
  readonly local: string;
  readonly peer: string;
  /** Only in HTTP/2: a space and the number of the stream. */
  readonly stream: string;
}

export function parseSocketKey(key: string): SocketKey {
  const middle = key.indexOf('>');
  if (middle < 0) return { local: '', peer: '', stream: '' };
  const space = key.indexOf(' ', middle);
  const end = space < 0 ? key.length : space;
  return { local: key.slice(0, middle), peer: key.slice(middle + 1, end), stream: key.slice(end) };
}

export function hostOf(address: string): string {
  return address.slice(0, address.lastIndexOf(':'));
}

export function portOf(address: string): string {
  return address.slice(address.lastIndexOf(':') + 1);
}

/** Whether a packet between these hosts stays on its machine. */
export function isLocal(source: string, target: string): boolean {
  return source === target || (isLoopback(source) && isLoopback(target));
}

export function isLoopback(host: string): boolean {
  return host.startsWith('127.') || host === '[::1]';
}
