// The client follows a redirect before the session is saved: https://github.com/expressjs/session/issues/526
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { assertNoRace, folderWith, listen, request } = require('./parts/setup.cjs');
const express = require('express');
const session = require('express-session');
const FileStore = require('session-file-store')(session);

const roundTripMs = 30;
const store = new FileStore({ path: folderWith()('sessions'), reapInterval: -1 });
const app = express().use(session({ store, secret: 'example', resave: false, saveUninitialized: false }));
app.get('/', (incoming, response) => response.send(incoming.session.user ?? 'nobody'));
app.get('/login', (incoming, response) => {
  incoming.session.user = 'Ada';
  response.send('welcome');
});
app.get('/logout', (incoming, response) => {
  incoming.session.user = undefined;
  response.redirect('/');
});

async function main() {
  const server = createServer(app);
  const url = await listen(server);
  const login = await request(`${url}/login`);
  await text(login);
  const headers = { cookie: login.headers['set-cookie'][0].split(';')[0] };
  // Like a browser, the client doesn't wait for the body of a redirect.
  const redirect = (await request(`${url}/logout`, { headers })).resume();
  await sleep(roundTripMs);
  const user = await text(await request(url + redirect.headers.location, { headers }));
  assertNoRace(user !== 'Ada', 'the user is still logged in after the logout');
  server.close();
}

main();
