// Makes this process one server of a cluster, as its command line says.

import { parseArgs } from 'node:util';
import { nodeOf, trace } from './annotations.ts';
import type { Entry } from './core/messages.ts';
import type { RaftState } from './core/state.ts';
import { describeState, isCommand, sendReport } from './devReports.ts';
import { MissingDataError } from './identities.ts';
import { serveHttp } from './network/http.ts';
import { connectPeers } from './network/peers.ts';
import type { Observation, Observe } from './observation.ts';
import { type Server, startServer } from './server.ts';
import { checkMachine, type StateMachine, type Synchronous } from './stateMachine.ts';

const options = {
  id: { type: 'string', default: 'a' },
  /** All members of a new cluster. A server that is added to an existing one needs `--listen` instead. */
  members: { type: 'string', default: '' },
  /** Without it, a member does not start with an empty folder, because it may have lost its data. */
  'first-start': { type: 'boolean', default: false },
  listen: { type: 'string' },
  http: { type: 'string', default: '127.0.0.1:2379' },
  folder: { type: 'string' },
} as const;

/** A server of dev/cluster.ts reports to its parent process, and ends with it. */
const isDev = process.env['RAFT_DEV_CLUSTER'] === '1';
const comparesStates = isDev && process.env['RAFT_COMPARE_STATES'] !== '0';

/** Shows on the timeline who leads. */
function markLeader({ kind, term }: Observation): void {
  if (kind !== 'leader') return;
  performance.mark(`leader of term ${term}`);
  if (isDev) sendReport({ kind: 'elected', term });
}

/** Shows in the Messages view when the leader appends a command to its log, and when a majority has saved it. */
function markCommand({ role, log }: RaftState, observation: Observation): void {
  if (role.kind !== 'leader' || (observation.kind !== 'appended' && observation.kind !== 'applied')) return;
  const { kind, index } = observation;
  if (!log.entries(index, index).some(isCommand)) return;
  trace.publish({ mark: kind === 'appended' ? `entry ${index} appended` : `entry ${index} committed` });
}

/** Without a machine, the server is the key-value store with the interface of etcd. */
export async function runServer<Machine extends StateMachine>(machine?: Synchronous<Machine>): Promise<void> {
  if (isDev && !process.connected) process.exit();
  if (isDev) process.once('disconnect', () => process.exit());
  const { values } = parseArgs({ options });
  const { id, http, folder = `data/${id}`, 'first-start': isFirstStart } = values;
  const members = Object.fromEntries(values.members.split(',').flatMap((member) => (member === '' ? [] : [member.split('=')])));
  const address = values.listen ?? members[id];
  if (address === undefined) {
    console.error(`Server ${id} has no address. Name it in --members, or use --listen to join an existing cluster.`);
    process.exit(2);
  }
  trace.publish({ node: nodeOf(id) });
  const problem = machine && checkMachine(machine);
  if (problem !== undefined) return refuseMachine(problem);
  const applied = comparesStates && machine ? (entry: Entry) => sendReport(describeState(machine, entry)) : undefined;
  let server: Server | undefined;
  const observe: Observe = (_, observation) => {
    markLeader(observation);
    if (isDev && server !== undefined && trace.hasSubscribers) markCommand(server.node, observation);
  };
  const peers = await connectPeers(id, address, (message) => server?.receive(message));
  server = await startServer({ id, folder, members, isFirstStart, send: peers.send, observe, applied, machine }).catch(refuseStart);
  const stopHttp = await serveHttp(server, http);
  if (!isDev) console.log(`Server ${id} answers clients at http://${http}`);

  async function handOverAndEnd(): Promise<void> {
    await server!.stop();
    stopHttp();
    process.exit();
  }

  // Windows has no SIGTERM. There, use Ctrl+C, or let the parent process send the message "shutdown".
  process.once('SIGTERM', handOverAndEnd).once('SIGINT', handOverAndEnd);
  process.on('message', (message) => message === 'shutdown' && handOverAndEnd());
}

function refuseStart(error: unknown): never {
  if (!(error instanceof MissingDataError)) throw error;
  console.error(error.message);
  process.exit(2);
}

function refuseMachine(message: string): void {
  // The parent shows one error for all its servers.
  if (isDev) return sendReport({ kind: 'badMachine', message });
  console.error(message);
  process.exit(2);
}
