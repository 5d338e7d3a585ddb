// Three short scenes in virtual time, in each of which one rule of Raft saves the data. Each run is the same.
//
// node example/scenes.ts commit|disk|read

import { nodeOf } from '../src/annotations.ts';
import type { ServerId } from '../src/core/messages.ts';
import type { SavedState } from '../src/core/state.ts';
import type { Observation } from '../src/observation.ts';
import type { Reply, Request } from '../src/requests.ts';
import { createCluster } from '../test/simulation/cluster.ts';
import type { SimulatedServer } from '../test/simulation/server.ts';
import { World } from '../test/simulation/world.ts';
import { SafetyMonitor } from '../test/support/monitor.ts';

/** Elections start only where a scene says so. */
const options = { electionTimeoutMs: { min: 10, max: 1e9 }, heartbeatMs: 100, maxMessageLength: 1 };
const scenes: Readonly<Record<string, () => void>> = { commit, disk, read };
const name = process.argv[2] ?? '';
if (!Object.hasOwn(scenes, name)) {
  console.error(`Usage: node example/scenes.ts ${Object.keys(scenes).join('|')}`);
  process.exit(2);
}

const world = new World(1, true);
const monitor = new SafetyMonitor();
const violations = new Set<string>();
const { network, servers } = createCluster(world, ['1', '2', '3'], options, observe, name === 'commit' ? afterThreeTerms() : {});
const [one, two, three] = [...servers.values()] as [SimulatedServer, SimulatedServer, SimulatedServer];
network.delayMs = { min: 1, max: 1 };
for (const server of servers.values()) server.disk.syncMs = { min: 1, max: 1 };

scenes[name]!();
console.log(`Violations: ${[...violations].join(', ') || 'none'}.`);

/** Figure 8: a majority has entry 2, but it is of an earlier term, and another leader can still replace it. */
function commit(): void {
  cutOff('3');
  one.step({ kind: 'timeout' });
  // Server 2 receives entry 2, and its reply still arrives. The next entry, which is of term 4, is lost.
  wait(11.5);
  cutOff('1');
  print(`Entry 2 of server 2 is of term ${two.node!.log.termAt(2)}. The commit index of server 1 is ${one.node!.commitIndex}.`);
  elect(three);
  print(`Entry 2 of server 2 is of term ${two.node!.log.termAt(2)}.`);
}

/** Server 1 has led term 2, and server 3 term 3. Neither could pass its entry on. */
function afterThreeTerms(): Record<ServerId, Partial<SavedState>> {
  const withTerms = (...terms: number[]): Partial<SavedState> => ({
    currentTerm: 3,
    entries: terms.map((term, at) => ({ index: at + 1, term, kind: 'command', command: '{}' })),
  });
  return { 1: withTerms(1, 2), 2: withTerms(1), 3: withTerms(1, 3) };
}

/** A follower loses its power before its slow disk has saved an entry. */
function disk(): void {
  elect(one);
  cutOff('3');
  two.disk.syncMs = { min: 50, max: 50 };
  put(one, 'new');
  // A power cut, and a new start with only what the disk has confirmed.
  two.restartWith(two.disk.saved);
  two.disk.syncMs = { min: 1, max: 1 };
  print('Server 2 has lost its power, and what it had not saved.');
  cutOff('1');
  elect(three);
  get(three);
}

/** A leader does not know that it was replaced. */
function read(): void {
  elect(one);
  put(one, 'old');
  cutOff('1');
  elect(three);
  put(three, 'new');
  get(one);
}

function observe({ id }: SimulatedServer, observation: Observation): void {
  if (observation.kind === 'leader') print(`Server ${id} leads term ${observation.term}.`);
  const violation = monitor.observe(id, observation);
  if (violation !== null) violations.add(violation.property);
}

function wait(durationMs: number): void {
  world.run(world.nowMs + durationMs);
}

function print(text: string, timeMs = world.nowMs): void {
  console.log(`${timeMs.toFixed().padStart(3)} ms  ${text}`);
}

/** All other connections work. */
function cutOff(id: ServerId): void {
  const others = [...servers.keys()].filter((other) => other !== id);
  network.heal();
  for (const other of others) {
    network.cut(id, other);
    network.cut(other, id);
  }
  world.publish(() => ({ partition: [[nodeOf(id)], others.map(nodeOf)] }));
  print(`Server ${id} is cut off.`);
}

/** The server may only learn the current term in its first attempt. */
function elect(server: SimulatedServer): void {
  wait(options.electionTimeoutMs.min);
  for (let attempt = 0; attempt < 2 && server.node!.role.kind !== 'leader'; attempt++) {
    server.step({ kind: 'timeout' });
    wait(20);
  }
}

function put(server: SimulatedServer, value: string): void {
  const command = JSON.stringify({ success: [{ kind: 'put', key: 'x', value }] });
  ask(server, `put x = ${value}`, { kind: 'execute', command });
}

function get(server: SimulatedServer): void {
  ask(server, 'get x', { kind: 'read', range: { key: 'x' } });
}

/** The client reaches every server, and waits 10 ms. */
function ask(server: SimulatedServer, question: string, request: Request): void {
  const node = nodeOf(server.id);
  const askedMs = world.nowMs;
  let answer = '';
  pass('client', node, question, false);
  server.request(request, (reply) => {
    answer = describe(reply);
    pass(node, 'client', answer, true);
  });
  wait(10);
  if (answer === '') world.publish(() => ({ node: 'client', mark: 'no answer' }));
  print(`The client asks server ${server.id} to ${question}: ${answer || 'no answer'}.`, askedMs);
}

function pass(from: string, to: string, name: string, reply: boolean): void {
  world.publish(() => ({ node: from, send: name, to, name, reply }));
  world.publish(() => ({ node: to, receive: name }));
}

function describe(reply: Reply): string {
  if (reply.kind === 'failed') return reply.code;
  const [result] = reply.kind === 'transaction' ? reply.results : [];
  return result?.kind === 'range' ? `x is ${result.keyValues[0]?.value ?? 'missing'}` : 'ok';
}
