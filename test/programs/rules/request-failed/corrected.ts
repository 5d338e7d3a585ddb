// A user that does not exist gets the status 404.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const users = new Map([['/users/1', { name: 'Ada' }]]);

class NotFound extends Error {}

async function nameOf(path: string): Promise<string> {
  const user = await Promise.resolve(users.get(path));
  if (user === undefined) throw new NotFound();
  return user.name;
}

const server = createServer(async (request, response) => {
  try {
    response.end(await nameOf(request.url!));
  } catch (error) {
    response.writeHead(error instanceof NotFound ? 404 : 500).end();
  }
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
for (const id of [1, 2, 3]) await (await fetch(`${url}/users/${id}`)).text();
server.close();
