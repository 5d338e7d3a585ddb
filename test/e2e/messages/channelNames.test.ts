// The names of broadcast channels and of events are recorded only as far as the source spells them.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { record } from '../support/record.ts';
import { exportLinesOf, makeFolder } from '../support/runs.ts';

it('data in the name of a channel or an event is left out, and the channels stay apart', async () => {
  const cwd = makeFolder();
  writeFileSync(
    join(cwd, 'app.cjs'),
    `const { EventEmitter, once } = require('node:events');
const bus = new EventEmitter();
async function late(name) { bus.emit(name); await once(bus, name); }
for (const user of process.env.USERS.split(' ')) {
  const [sender, receiver] = [1, 2].map(() => new BroadcastChannel('session:' + user));
  receiver.onmessage = () => { sender.close(); receiver.close(); };
  sender.postMessage({ type: 'hello' });
  late('login:' + user);
}`,
  );
  const { trace } = await record(['app.cjs'], { node: process.execPath, cwd, env: { ...process.env, USERS: 'zqplum zqpear' } });
  const bytes = readFileSync(trace, 'latin1');
  expect(['zqplum', 'zqpear', 'login:*'].filter((text) => bytes.includes(text))).toEqual(['login:*']);
  const message = { name: 'session:*: hello', send: expect.anything(), receive: expect.anything() };
  expect(exportLinesOf(trace, 'message')).toMatchObject([message, message]);
});
