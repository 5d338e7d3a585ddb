import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { serve } from '@hono/node-server';
import { Hono } from 'hono';
import { failingAudit, requestAll, users } from './shared.mjs';

console.error = () => {};
const app = new Hono();
app.use(async (context, next) => {
  await next();
  context.header('x-done', 'yes');
});
app.get('/sync', (context) => context.text(users.get(1).email)); // /sync: TypeError: Cannot read properties of undefined
app.get('/async', async () => {
  await delay(1);
  throw new RangeError('out of stock'); // /async: RangeError: out of stock
});
const controllers = [
  async (context) => {
    return context.body(await readFile('/missing')); // /package: Error: ENOENT
  },
];
app.get('/package', ...controllers);
app.get('/caught', async (context) => {
  try {
    return context.json(JSON.parse('{')); // /caught: SyntaxError
  } catch {
    return context.text('sorry', 500);
  }
});
// /ignored: unknown
app.get('/ignored', (context) => {
  failingAudit().catch(() => {});
  return context.text('maintenance', 503);
});

const own = new Hono().onError((_error, context) => context.text('sorry', 500));
own.get('/own', async () => {
  throw new Error('for the handler'); // /own: Error: for the handler
});
app.route('/', own);

const server = serve({ fetch: app.fetch, port: 0, hostname: '127.0.0.1' }, () => requestAll(import.meta.filename, server));
