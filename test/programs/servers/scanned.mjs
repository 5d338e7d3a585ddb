// A client tries many paths before the first request for a route, which has a session id.
import { once } from 'node:events';
import express from 'express';

const app = express().get('/items/:name', (_, response) => response.end()).use((_, response) => response.status(401).end());
const server = app.listen(0, '127.0.0.1');
await once(server, 'listening');
const guesses = [...'abcdefghij'].flatMap((first, _, letters) => letters.map((second) => `/${first}${second}`));
for (const path of [...guesses, '/items/1;jsessionid=planted']) await fetch(`http://127.0.0.1:${server.address().port}${path}`);
server.close();
