// Describes the peer of a stream's endpoint.

import type { ThreadEndpoint } from './threadEndpoints.ts';

/** Returns an address, a path, or a text such as `process 12`. For the format of the keys, see docs/format.md. */
export function describePeer({ of, index }: ThreadEndpoint): string {
  const { transport, key } = of.endpoints[index];
  if (transport === 'tcp' || transport === 'tls') return key.slice(key.indexOf('>') + 1);
  if (transport === 'http2') return key.slice(key.indexOf('>') + 1, key.indexOf(' '));
  if (transport === 'unix') return key.slice(key.indexOf(' ', key.indexOf(' ') + 1) + 1);
  if (transport === 'pipe') return pipePeer(key);
  return key.endsWith('p') ? `process ${key.slice(0, -1)}` : 'parent process';
}

const descriptors = ['stdin', 'stdout', 'stderr'];

/** Returns for example `stdout of process 12` in the parent, and `stdout` in the child. */
function pipePeer(key: string): string {
  const [pid = '', rest = ''] = key.split('.');
  const fd = Number.parseInt(rest, 10);
  const name = descriptors[fd] ?? `descriptor ${fd}`;
  return rest[String(fd).length] === 'p' ? `${name} of process ${pid}` : name;
}
