// Gives each server at these ports a client of its own for five seconds, and fails if their answers don't fit one copy of the data.

import { setTimeout as sleep } from 'node:timers/promises';
import { Client, ClientError } from '../src/client.ts';
import { StoreHistory } from '../test/support/linearizabilityOfStore.ts';

const history = new StoreHistory();
const endMs = performance.now() + 5000;
/** The servers may still have the values of an earlier run. */
const key = `x${Date.now()}`;
let writes = 0;

async function readAndWrite(port: string): Promise<void> {
  const client = new Client({ servers: [`127.0.0.1:${port}`], timeoutMs: 200, attemptTimeoutMs: 200, useSession: false });
  while (performance.now() < endMs) {
    await sleep(250 * Math.random());
    const input = Math.random() < 0.4 ? ({ kind: 'put', key, value: `${++writes}` } as const) : ({ kind: 'get', key } as const);
    // A server may give no answer, but never a wrong one.
    await history.record(port, client, input).catch((error) => error instanceof ClientError || Promise.reject(error));
  }
  client.close();
}

await Promise.all(process.argv.slice(2).map(readAndWrite));
const { kind } = history.check();
console.log(`${history.operations.size} operations are ${kind}.`);
if (kind === 'violated') process.exitCode = 1;
