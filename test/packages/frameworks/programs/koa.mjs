import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import Koa from 'koa';
import { failingAudit, requestAll, users } from './shared.mjs';

const app = new Koa();
app.silent = true;
app.use(async (context, next) => {
  if (context.path !== '/own') return next();
  try {
    await next();
  } catch (error) {
    context.status = error.status ?? 500;
  }
});
app.use((context, next) => {
  if (context.path !== '/sync') return next();
  context.body = users.get(1).email; // /sync: TypeError: Cannot read properties of undefined
});
app.use(async (context) => {
  await delay(1);
  if (context.path === '/async') throw new RangeError('out of stock'); // /async: RangeError: out of stock
  if (context.path === '/throw') context.throw(502, 'bad gateway'); // /throw: BadGatewayError: bad gateway
  if (context.path === '/package') await readFile('/missing'); // /package: Error: ENOENT
  if (context.path === '/own') throw new Error('for the handler'); // /own: Error: for the handler
  if (context.path === '/client') context.throw(404); // /client: none
  // /handled: unknown
  if (context.path === '/handled') {
    await failingAudit().catch(() => null);
    context.status = 503;
    return;
  }
  try {
    JSON.parse('{'); // /caught: SyntaxError
  } catch {
    context.status = 500;
  }
});

const server = app.listen(0, '127.0.0.1', () => requestAll(import.meta.filename, server));
