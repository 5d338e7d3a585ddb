import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import fastify from 'fastify';
import { failingAudit, requestAll, users } from './shared.mjs';

const app = fastify();
app.addHook('onSend', async () => void (await delay(1)));
app.get('/sync', () => users.get(1).email); // /sync: TypeError: Cannot read properties of undefined
app.route({
  method: 'GET',
  url: '/async',
  async handler() {
    await delay(1);
    throw new RangeError('out of stock'); // /async: RangeError: out of stock
  },
});
app.get('/send', (_request, reply) => {
  reply.send(new Error('passed on')); // /send: Error: passed on
});
app.get('/package', async () => {
  await delay(1);
  return readFile('/missing'); // /package: Error: ENOENT
});
app.get('/returned', () => readFile('/missing')); // /returned: Error: ENOENT
app.get('/caught', async (_request, reply) => {
  try {
    return await readFile('/missing'); // /caught: Error: ENOENT
  } catch {
    return reply.code(500).send('sorry');
  }
});
// /handled: unknown
app.get('/handled', async (_request, reply) => {
  await Promise.allSettled([failingAudit()]);
  return reply.code(503).send('maintenance');
});
app.register(async (plugin) => {
  plugin.setErrorHandler((_error, _request, reply) => reply.status(500).send('sorry'));
  plugin.get('/own', async () => {
    throw new Error('for the handler'); // /own: Error: for the handler
  });
});

await app.listen({ port: 0, host: '127.0.0.1' });
await requestAll(import.meta.filename, app.server);
