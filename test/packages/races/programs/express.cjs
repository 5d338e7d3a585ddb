// A setting for one request changes the response to another one: https://github.com/expressjs/express/issues/3536
const { readFile } = require('node:fs/promises');
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');
const { assertNoRace, folderWith, listen, request, startApart } = require('./parts/setup.cjs');
const express = require('express');

const path = folderWith({ 'user.json': '{"name":"Ada"}' });
const app = express();
app.use((incoming, _, next) => {
  app.set('json spaces', incoming.query.pretty ? 2 : 0);
  next();
});
app.get('/user', async (_, response) => response.json(JSON.parse(await readFile(path('user.json'), 'utf8'))));

async function main() {
  const server = createServer(app);
  const url = await listen(server);
  const load = async (query) => text(await request(`${url}/user${query}`));
  await load('');
  const [pretty, plain] = await startApart(
    () => load('?pretty=1'),
    () => load(''),
  );
  assertNoRace(pretty.includes('\n') && !plain.includes('\n'), 'a response has the format of another request');
  server.close();
}

main();
