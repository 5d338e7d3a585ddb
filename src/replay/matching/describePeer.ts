// Describes the peer of a stream's endpoint.

import { assertUnreachable } from '../../model/assertUnreachable.ts';
import { transportTraits } from '../../model/kinds/transports.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** Returns an address, a path, or a text such as `process 12`. For the format of the keys, see docs/format.md. */
export function describePeer({ of, index }: ThreadEndpoint): string {
  const { transport, key } = of.endpoints[index];
  const { matching } = transportTraits[transport];
  switch (matching) {
    case 'tcpSockets':
      return socketPeer(key);
    case 'unixSockets':
      return key.slice(key.indexOf(' ', key.indexOf(' ') + 1) + 1);
    case 'pipes':
      return pipePeer(key);
    case 'ipcChannels':
      return key.endsWith('p') ? `process ${key.slice(0, -1)}` : 'parent process';
    case 'ports':
    case 'broadcasts':
    case 'datagrams':
    case 'sharedMemory':
      return ''; // not streams
    default:
      return assertUnreachable(matching);
  }
}

/** In an HTTP/2 key, the number of the stream follows the address. */
function socketPeer(key: string): string {
  const start = key.indexOf('>') + 1;
  const space = key.indexOf(' ', start);
  return key.slice(start, space < 0 ? undefined : space);
}

const descriptors = ['stdin', 'stdout', 'stderr'];

/** Returns for example `stdout of process 12` in the parent, and `stdout` in the child. */
function pipePeer(key: string): string {
  const [pid = '', rest = ''] = key.split('.');
  const fd = Number.parseInt(rest, 10);
  const name = descriptors[fd] ?? `descriptor ${fd}`;
  return rest[String(fd).length] === 'p' ? `${name} of process ${pid}` : name;
}
