// What a race in a database says about its lines, and what `why` says about its values.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { record } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';
import { makeFolder, programs } from '../support/runs.ts';

/** As in a pool, the program is not on the stack when these two write. */
const client = `${readFileSync(join(programs, 'services/redis.cjs'), 'utf8')}
module.exports.setLater = async (key, value) => send('SET', await key, value);
module.exports.setLazily = (key, value) => ({ then: (resolve) => send('SET', key, value).then(resolve) });`;

/** Records two calls of `add`, whose write is on line 4. @returns a function that runs a command on the trace */
async function recordAdding(write: string, option: string): Promise<(command: string, ...args: string[]) => Promise<string>> {
  const cwd = makeFolder();
  mkdirSync(join(cwd, 'node_modules/redis'), { recursive: true });
  writeFileSync(join(cwd, 'node_modules/redis/index.js'), client);
  writeFileSync(
    join(cwd, 'main.cjs'),
    `const redis = require('redis');
    async function add(amount) {
      const stock = await redis.get('stock');
      ${write}('stock', Number(stock) + amount);
    }
    async function main() {
      await redis.set('stock', 5);
      await Promise.all([add(1), add(2)]);
      await redis.ping();
      await redis.ping();
      redis.disconnect();
    }
    main();`,
  );
  const { trace } = await record([option, 'main.cjs', String(await startFakeRedis())], { node: process.execPath, cwd });
  return async (command, ...args) => (await runCliHere(cwd, command, trace, ...args)).stdout;
}

async function raceOf(write: string): Promise<{ message: string; place: { line: number } }> {
  const ask = await recordAdding(write, '--level=full');
  return JSON.parse(await ask('check', '--json')).findings.find(({ rule }) => rule === 'read-await-write');
}

it.each(['setLazily', 'setLater'])('a lost update is at the return of %s', async (method) => {
  const { message, place } = await raceOf(`return redis.${method}`);
  expect(message).toContain('was lost');
  expect(place.line).toBe(4);
  expect(message).not.toContain('not recorded');
});

it('a race says so if it has only the function of its write', async () => {
  const { message, place } = await raceOf('void redis.setLater');
  expect(place.line).toBe(2);
  expect(message).toContain('is not recorded, so this is the start of its function.');
});

it('why starts with the finding that proves harm, and says it once', async () => {
  const ask = await recordAdding('await redis.set', '--variables');
  const { origins } = JSON.parse(await ask('why', 'main.cjs:4', '--json'));
  expect(origins[0].message).toMatch(/^An update of a value in Redis was lost.* An early read, probably/);
  expect(await ask('why', 'main.cjs:4')).not.toMatch(/intended|Also a finding/);
});
