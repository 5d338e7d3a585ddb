// A console to break a cluster by hand, and to see what it does about it. Start it with `npm run console`.

import { createInterface } from 'node:readline/promises';
import { Client, ClientError } from '../src/client.ts';
import type { ServerId } from '../src/core/messages.ts';
import { SafetyMonitor } from '../test/support/monitor.ts';
import { Cluster } from './cluster.ts';
import { type Fault, faults } from './faults.ts';

const monitor = new SafetyMonitor();
const cluster = await Cluster.start(['1', '2', '3', '4', '5'], (id, observation) => {
  const violation = monitor.observe(id, observation);
  if (violation !== null) console.log(`${violation.property} is violated at server ${id}: ${violation.reason}`);
  if (observation.kind === 'leader') console.log(`Server ${id} is the leader of term ${observation.term}.`);
});
const client = new Client({ servers: Object.values(cluster.addresses) });

interface Command {
  readonly example: string;
  readonly effect: string;
  readonly run: (words: readonly string[]) => unknown;
}

const commands: Readonly<Record<string, Command>> = {
  put: { example: 'put x 5', effect: 'writes a value', run: ([key, value]) => client.put(key!, value!) },
  get: { example: 'get x', effect: 'reads it', run: async ([key]) => (await client.get(key!)) ?? 'no value' },
  show: { example: 'show', effect: 'shows how many entries of the log each server has executed', run: show },
  ...Object.fromEntries(
    Object.entries(faults).map(([name, fault]) => [name, { ...fault, run: (ids) => cause(fault, ids) } satisfies Command]),
  ),
  exit: { example: 'exit', effect: 'ends everything', run: () => terminal.close() },
};

async function cause(fault: Fault, ids: readonly ServerId[]): Promise<void> {
  await fault.run(cluster, ids);
}

function show(): string {
  return cluster.ids.map((id) => `${id}: ${cluster.isUp(id) ? cluster.applied.get(id) : 'down'}`).join('  ');
}

async function execute(line: string): Promise<void> {
  const [name = '', ...words] = line.trim().split(/\s+/);
  const command = commands[name];
  const startMs = performance.now();
  if (command === undefined) return console.log(help);
  if (words.length < command.example.split(' ').length - 1 || (name in faults && !words.every((id) => cluster.ids.includes(id)))) {
    return console.log(`Example: ${command.example}`);
  }
  const answer = await Promise.resolve(command.run(words)).catch(describeError);
  console.log(`${answer ?? 'done'} (${(performance.now() - startMs).toFixed()} ms)`);
}

/** A failed write can still happen later: this is what makes distributed systems hard. */
function describeError(error: Error): string {
  return error instanceof ClientError && error.executed === 'maybe'
    ? `${error.message}. It may have been executed, or still be`
    : error.message;
}

const help = Object.values(commands)
  .map(({ example, effect }) => `${example.padEnd(12)}${effect}`)
  .join('\n');
console.log(help);
const terminal = createInterface({ input: process.stdin, output: process.stdout });
let isOpen = true;
terminal.once('close', () => (isOpen = false)).prompt();
for await (const line of terminal) {
  await execute(line);
  if (isOpen) terminal.prompt();
}
client.close();
await cluster.close();
