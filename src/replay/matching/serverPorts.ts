// Recognizes the sockets that a server has accepted.

import { transportTraits } from '../../model/kinds/transports.ts';
import type { MessageEndpoint, ThreadMessages } from './messageOperations.ts';
import type { ThreadEndpoint } from './threadEndpoints.ts';

/** For one matching, because the endpoints of a live thread change. */
export class ServerPorts {
  readonly #byThread = new Map<ThreadMessages, readonly number[]>();

  /** The own port of a TCP socket, if its thread accepts connections or serves requests on it; otherwise 0. */
  of({ of, index }: ThreadEndpoint): number {
    if (!this.#byThread.has(of)) this.#byThread.set(of, serverPortsOf(of.endpoints));
    return this.#byThread.get(of)![index];
  }
}

/** After a gap, only some sockets of a port have records that show their role. */
function serverPortsOf(endpoints: readonly MessageEndpoint[]): readonly number[] {
  const ports = endpoints.map(ownPortOf);
  const served = new Set(ports.filter((_, index) => isServing(endpoints[index])));
  return ports.map((port) => (served.has(port) ? port : 0));
}

function ownPortOf({ transport, key }: MessageEndpoint): number {
  return transportTraits[transport].matching === 'tcpSockets' ? Number(/:(\d{1,5})>/.exec(key)?.[1] ?? 0) : 0;
}

/** The last mark, because a server push starts with a request from the server. */
function isServing({ opening, http }: MessageEndpoint): boolean {
  const mark = http.at(-1)?.mark;
  return opening?.kind === 'accept' || mark === 'requestReceived' || mark === 'responseSent';
}
