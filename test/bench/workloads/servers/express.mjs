// An ordinary JSON endpoint: Express, a middleware that checks a signature, two queries that wait for the event loop, and 30 rows.
import { createHmac } from 'node:crypto';
import { setImmediate as nextTurn } from 'node:timers/promises';
import express from 'express';

const table = JSON.stringify(Array.from({ length: 30 }, (_, id) => ({ id, name: `item ${id}`, price: id * 1.5, tags: ['new', 'sale'] })));

async function query(json) {
  await nextTurn();
  return JSON.parse(json);
}
async function authenticate(request, response, next) {
  const session = createHmac('sha256', 'key').update(request.get('user-agent')).digest('hex');
  response.locals.user = await query(`{ "session": "${session}", "discount": 0.1 }`);
  next();
}
async function listItems(_request, response) {
  const rows = await query(table);
  response.json(rows.map((row) => ({ ...row, price: row.price * (1 - response.locals.user.discount) })));
}
const server = express()
  .use(authenticate)
  .get('/', listItems)
  .listen(0, '127.0.0.1', () => console.log(server.address().port));
