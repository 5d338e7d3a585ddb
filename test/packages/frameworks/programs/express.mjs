import { readFile as readWithCallback } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import express from 'express';
import { failingAudit, requestAll, users } from './shared.mjs';

const app = express().set('env', 'test');
app.use(async (_request, _response, next) => {
  await delay(1);
  next();
});
app.get('/sync', (_request, response) => {
  response.send(users.get(1).email); // /sync: TypeError: Cannot read properties of undefined
});
app.get('/async', async () => {
  await delay(1);
  throw new RangeError('out of stock'); // /async: RangeError: out of stock
});
app.get('/next', (_request, _response, next) => {
  next(new Error('passed on')); // /next: Error: passed on
});
app.get('/callback', (_request, _response, next) => {
  readWithCallback('/missing', (error) => next(error)); // /callback: Error: ENOENT
});
app.get('/status', (_request, response) => {
  readWithCallback('/missing', (error, text) => {
    if (error) return response.sendStatus(500); // /status: Error: ENOENT
    response.send(text);
  });
});
app.get('/package', async (_request, response) => {
  response.send(await readFile('/missing')); // /package: Error: ENOENT
});
app.get('/chain', (_request, response, next) => {
  readFile('/missing')
    .then((text) => response.send(text))
    .catch(next); // /chain: Error: ENOENT
});
app.get('/caught', async (_request, response) => {
  try {
    await delay(1);
    JSON.parse('{'); // /caught: SyntaxError
  } catch {
    await delay(1);
    response.status(500).send('sorry');
  }
});
// /handled: unknown
app.get('/handled', async (_request, response) => {
  try {
    await failingAudit();
  } catch {
    await delay(1);
  }
  response.status(503).send('maintenance');
});
// /ignored: unknown
app.get('/ignored', (_request, response) => {
  failingAudit().catch(() => {});
  response.status(503).send('maintenance');
});
app.get('/client', () => {
  throw Object.assign(new Error('bad input'), { status: 400 }); // /client: none
});

const own = express.Router();
own.get('/own', () => {
  throw 'a string'; // /own: the thrown string "a string"
});
own.use((_problem, _request, response, _next) => response.status(500).send('sorry'));
app.use(own);

const server = app.listen(0, '127.0.0.1', () => requestAll(import.meta.filename, server));
