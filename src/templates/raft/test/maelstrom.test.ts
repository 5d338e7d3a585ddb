// The servers in the workload lin-kv of Maelstrom: five processes, and partitions while clients read and write.

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { checkLinearizability, type Model, type Operation } from './support/linearizability.ts';
import { type Body, MaelstromDriver } from './support/maelstromDriver.ts';

/** Errors after which the operation has certainly not happened. */
const definiteErrors = [10, 11, 12, 20, 22];
const ids = ['n0', 'n1', 'n2', 'n3', 'n4'];

const model: Model<string, Body, Body> = {
  partition: ({ key }) => String(key),
  init: () => 'missing',
  step(state, { type, value, from, to }, output) {
    if (type === 'write') return `${value}`;
    if (type === 'read') return output === null || (output['code'] === 20 ? 'missing' : `${output['value']}`) === state ? state : null;
    const expected = state === 'missing' ? 20 : state === `${from}` ? undefined : 22;
    if (output !== null && output['code'] !== expected) return null;
    return expected === undefined ? `${to}` : state;
  },
};

const random = (limit: number): number => Math.floor(Math.random() * limit);

function chooseOperation(): Body {
  const operation = [{ type: 'read' }, { type: 'write', value: random(5) }, { type: 'cas', from: random(5), to: random(5) }][random(3)]!;
  return { ...operation, key: random(3) };
}

test('clients of Maelstrom see a single copy of the data, also when the network is divided', async (t) => {
  const driver = new MaelstromDriver();
  t.after(() => driver.stop());
  await driver.start(ids);
  while ((await driver.ask('n0', { type: 'read', key: 0 }))?.['code'] !== 20) await sleep(50);
  const operations: Operation<Body, Body>[] = [];
  const endMs = performance.now() + 8500;

  async function runClient(client: number): Promise<void> {
    while (performance.now() < endMs) {
      const input = chooseOperation();
      const callNs = performance.now();
      const output = await driver.ask(ids[(client + random(2)) % ids.length]!, input);
      const code = output?.['code'] as number | undefined;
      const isRefused = code !== undefined && definiteErrors.includes(code) && code < 20;
      const isKnown = output !== null && (code === undefined || definiteErrors.includes(code));
      if (!isRefused)
        operations.push({ client, input, output: isKnown ? output : null, callNs, returnNs: isKnown ? performance.now() : null });
      await sleep(random(20));
    }
  }

  /** Wherever the leader is, it is once in the minority, and long enough for another one. */
  async function divideNetwork(): Promise<void> {
    for (const sides of [ids.slice(0, 2), ids.slice(2, 4), ids.slice(4)]) {
      driver.sides = sides;
      await sleep(2000);
      driver.sides = [];
      await sleep(700);
    }
  }

  await Promise.all([divideNetwork(), ...ids.map((_, client) => runClient(client))]);
  const answers = operations.map(({ input, output }) => `${input['type']} ${output?.['code'] ?? output?.['type']}`);
  for (const expected of ['read read_ok', 'write write_ok', 'cas cas_ok', 'cas 22'])
    assert.ok(answers.includes(expected), `There was no ${expected}`);
  assert.deepEqual(checkLinearizability(model, operations), { kind: 'linearizable' });
});

test('a node refuses what it cannot do with the error codes of Maelstrom', async (t) => {
  const driver = new MaelstromDriver();
  t.after(() => driver.stop());
  await driver.start(['n0', 'n1', 'n2']);
  /** Like a client, it asks again while there is no answer or no leader (11), or the outcome is unknown (13). */
  async function ask(node: string, body: Body): Promise<Body> {
    for (; ; await sleep(50)) {
      const reply = await driver.ask(node, body);
      if (reply !== null && reply['code'] !== 11 && reply['code'] !== 13) return reply;
    }
  }
  assert.equal((await ask('n0', { type: 'write', key: 'a', value: 1 }))['type'], 'write_ok');
  assert.equal((await ask('n1', { type: 'read', key: 'b' }))['code'], 20);
  assert.equal((await ask('n1', { type: 'cas', key: 'b', from: 1, to: 2 }))['code'], 20);
  assert.equal((await ask('n1', { type: 'cas', key: 'a', from: 2, to: 3 }))['code'], 22);
  driver.sides = ['n0'];
  // Until the node notices that it is cut off, its writes get no answer.
  let reply: Body | null = null;
  while (reply === null) reply = await driver.ask('n0', { type: 'write', key: 'a', value: 2 }, 200);
  assert.equal(reply['code'], 11);
});
