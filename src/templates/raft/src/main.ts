// Runs one server of a cluster.
//
// node src/main.ts --id a --members a=127.0.0.1:7001,b=127.0.0.1:7002,c=127.0.0.1:7003 --http 127.0.0.1:8001

import { parseArgs } from 'node:util';
import { serveHttp } from './network/http.ts';
import { connectPeers } from './network/peers.ts';
import type { Observe } from './observation.ts';
import { type Server, startServer } from './server.ts';

const { values } = parseArgs({
  options: {
    id: { type: 'string', default: 'a' },
    /** All members of a new cluster. A server that is added to an existing one needs `--listen` instead. */
    members: { type: 'string', default: '' },
    listen: { type: 'string' },
    http: { type: 'string', default: '127.0.0.1:2379' },
    folder: { type: 'string' },
  },
});
const { id, http, folder = `data/${id}` } = values;
const members = Object.fromEntries(values.members.split(',').flatMap((member) => (member === '' ? [] : [member.split('=')])));

/** Shows on the timeline who leads. */
const observe: Observe = (_, { kind, term }) => kind === 'leader' && performance.mark(`leader of term ${term}`);

const address = values.listen ?? members[id];
if (address === undefined) {
  console.error(`Server ${id} has no address. Name it in --members, or use --listen to join an existing cluster.`);
  process.exit(2);
}
let server: Server | undefined;
const peers = await connectPeers(id, address, (message) => server?.receive(message));
server = await startServer({ id, folder, members, send: peers.send, observe });
const stopHttp = await serveHttp(server, http);
console.log(`Server ${id} answers clients at http://${http}`);

async function handOverAndEnd(): Promise<void> {
  await server!.stop();
  stopHttp();
  process.exit();
}

// Windows has no SIGTERM. There, use Ctrl+C, or let the parent process send the message "shutdown".
process.once('SIGTERM', handOverAndEnd).once('SIGINT', handOverAndEnd);
process.on('message', (message) => message === 'shutdown' && handOverAndEnd());
