// A handler reads a property of a user that does not exist.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const users = new Map([['/users/1', { name: 'Ada' }]]);

async function nameOf(path: string): Promise<string> {
  const user = await Promise.resolve(users.get(path));
  return user!.name; // finds: request-failed: 2 of 3 GET /users/:id responded with 500: TypeError: Cannot read properties of undefined (reading 'name')
}

const server = createServer(async (request, response) => {
  try {
    response.end(await nameOf(request.url!));
  } catch {
    response.writeHead(500).end();
  }
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
for (const id of [1, 2, 3]) await (await fetch(`${url}/users/${id}`)).text();
server.close();
