// Simulated servers that form a cluster.

import { nodeOf } from '../../src/annotations.ts';
import type { ServerId } from '../../src/core/messages.ts';
import type { SavedState } from '../../src/core/state.ts';
import { SimulatedNetwork } from './network.ts';
import { type ServerEvents, SimulatedServer, type SimulationOptions } from './server.ts';
import type { World } from './world.ts';

export interface SimulatedCluster {
  readonly world: World;
  readonly network: SimulatedNetwork;
  readonly servers: ReadonlyMap<ServerId, SimulatedServer>;
}

export function createCluster(
  world: World,
  ids: readonly ServerId[],
  options: SimulationOptions,
  observe: ServerEvents['observe'] = () => {},
  onDisk: Readonly<Record<ServerId, Partial<SavedState>>> = {},
): SimulatedCluster {
  const servers = new Map<ServerId, SimulatedServer>();
  const network = new SimulatedNetwork(world, (message, id) => {
    const server = servers.get(message.to)!;
    if (server.node !== undefined) world.publish(() => ({ node: nodeOf(server.id), receive: id }));
    server.step({ kind: 'message', message });
  });
  const members = Object.fromEntries(ids.map((id) => [id, '']));
  const snapshot = { lastIncludedIndex: 0, lastIncludedTerm: 0, members, state: '' };
  const saved = { currentTerm: 0, votedFor: null, snapshot, entries: [] };
  const events = { send: network.send.bind(network), observe };
  for (const id of ids) servers.set(id, new SimulatedServer(world, id, { ...saved, ...onDisk[id] }, options, events));
  return { world, network, servers };
}

export function leadersOf({ servers }: SimulatedCluster): readonly SimulatedServer[] {
  return [...servers.values()].filter(({ node }) => node?.role.kind === 'leader');
}
