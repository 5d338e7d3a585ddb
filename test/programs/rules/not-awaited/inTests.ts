// One test ends before its assertion. Another leaves a call pending on purpose.
import assert from 'node:assert';
import { after, test } from 'node:test';

const reply = Promise.withResolvers<void>();
const request = async () => await reply.promise.catch(() => {});
after(() => reply.reject(new Error('closed')));

test('rejects', async () => {
  assert.rejects(reply.promise); // finds: not-awaited: assert.rejects() is not awaited: the test ended before it had finished.
});

test('stays pending', async () => {
  request();
});
