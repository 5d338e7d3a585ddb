// Only the code of two functions shows that they read.
import { once } from 'node:events';
import http from 'node:http';

const server = http.createServer((_request, response) => setTimeout(() => response.end('1'), 100)).listen(0, '127.0.0.1');
await once(server, 'listening');
const url = `http://127.0.0.1:${server.address().port}`;
// The first call loads `fetch`. On a slow machine, that would be most of the time of the loop.
await (await fetch(url)).text();

async function holeNutzer(id) {
  const response = await fetch(`${url}/${id}`);
  return response.json();
}

function zz(id) {
  return new Promise((resolve) => http.get(`${url}/${id}`, (response) => response.resume().on('end', resolve)));
}

for (const id of [1, 2, 3]) console.log(await holeNutzer(id)); // finds: sequential-awaits: …3 calls of holeNutzer…
for (const id of [1, 2, 3]) console.log(await zz(id)); // finds: sequential-awaits: …3 calls of zz…
server.close();
