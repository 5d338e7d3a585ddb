// Confines a thread to this machine and the allowed hosts, for a run that repeats real actions.
//
// TCP, TLS, HTTP, HTTP/2, WebSocket and fetch all end in `connect` of a TCP handle, and UDP in `send` of a UDP handle. Both get a numeric
// address, so a custom `lookup` or agent is checked as well. With `--allow db.example`:
//
//   fetch('https://pay.example')    lookups.ts   ENOTFOUND, and DNS is not asked
//   connect(5432, 'db.example')     lookups.ts   DNS answers 192.0.2.7, which is allowed from now on
//   connect(5432, '192.0.2.8')      sockets.ts   ECONNREFUSED, and no packet is sent
//
// It prevents accidents, and is no sandbox: addons and other programs don't pass through these functions, so `programs.ts` refuses them.

import { guardLookups } from './lookups.ts';
import { Reach } from './reach.ts';
import { guardSockets } from './sockets.ts';

/**
 * Call this before the program starts, in each process and worker.
 * @param allowedHosts - names or addresses. A name allows the addresses that it resolves to.
 * @param onRefused - is called for each attempt. The port is null if the lookup of a name was refused.
 */
export function guardNetwork(allowedHosts: readonly string[], onRefused: (host: string, port: number | null) => void): void {
  const reach = new Reach(allowedHosts);
  guardLookups(reach, onRefused);
  guardSockets(reach, onRefused);
}
