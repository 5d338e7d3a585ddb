// Sends the commands 1, 2 and 3 to a cluster with the wrong machine that the environment variable MACHINE names.

import { startCluster } from '../../dev/cluster.ts';
import { Client } from '../../src/client.ts';
import { runServer } from '../../src/runServer.ts';
import type { StateMachine } from '../../src/stateMachine.ts';

let total = 0;

const counter = {
  apply: (amount: number) => (total += amount),
  snapshot: () => total,
  restore: (saved: number) => (total = saved),
};

const mistakes: Record<string, Partial<StateMachine>> = {
  async: { apply: async (amount: number) => counter.apply(amount) },
  randomFromSecond: { apply: (amount: number) => counter.apply(amount >= 2 ? Math.random() : amount) },
  randomInLast: { apply: (amount: number) => counter.apply(amount === 3 ? Math.random() : amount) },
  withoutSnapshot: {
    snapshot() {
      throw new Error('not written yet');
    },
  },
};

if (process.argv.includes('--id')) {
  await runServer<StateMachine>({ ...counter, ...mistakes[process.env['MACHINE']!] });
} else {
  const cluster = await startCluster(import.meta.filename);
  const client = new Client({ servers: cluster.addresses, timeoutMs: 60_000 });
  for (const amount of [1, 2, 3]) await client.apply(amount);
  client.close();
  await cluster.stop();
}
