// A server whose handler fails for a user that does not exist.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const users = new Map(Object.entries({ '/users/1': { name: 'Ada' }, '/users/2': { name: 'Grace' } }));

async function nameOf(path) {
  const user = await sleep(20, users.get(path));
  return user.name;
}

const server = createServer(async (request, response) => {
  try {
    response.end(await nameOf(request.url));
  } catch {
    response.writeHead(500).end();
  }
});
await once(server.listen(0, '127.0.0.1'), 'listening');
for (const id of [1, 3, 2]) await (await fetch(`http://127.0.0.1:${server.address().port}/users/${id}`)).text();
server.close();
