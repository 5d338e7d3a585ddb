// A body parser continues from an event of the request, which runs outside of the store.
import { AsyncLocalStorage, AsyncResource } from 'node:async_hooks';
import { createServer, type IncomingMessage, request as send } from 'node:http';
import type { AddressInfo } from 'node:net';

const user = new AsyncLocalStorage<string>();
const seen: unknown[] = [];
const routes = {
  lost() {
    seen.push(user.getStore()); // finds: context-lost: The store of user is empty here, although the request POST /lost had set one.
  },
  restored() {
    if (user.getStore() === undefined) user.run('ada', () => seen.push(user.getStore()));
  },
  bound() {
    seen.push(user.getStore());
  },
};

function parseBody(message: IncomingMessage) {
  const next = { '/lost': routes.lost, '/restored': routes.restored }[message.url!];
  message.resume().on('end', next ?? AsyncResource.bind(routes.bound));
}

const server = createServer(async (message, response) => {
  user.run('ada', parseBody, message);
  seen.push(user.getStore());
  response.flushHeaders();
  await new Promise((resolve) => message.on('end', resolve));
  seen.push(user.getStore());
  response.end();
});

await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
for (const path of ['/lost', '/restored', '/bound']) {
  const call = send({ host: '127.0.0.1', port: (server.address() as AddressInfo).port, path, method: 'POST', agent: false });
  call.flushHeaders();
  await new Promise((resolve) => call.on('response', (answer) => call.end('body') && answer.resume().on('end', resolve)));
}
server.close();
