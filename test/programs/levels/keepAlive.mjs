// Sends one request after another to its own server, all on one connection.
import { Agent, createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const server = createServer((_request, response) => response.end('ok'));
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const agent = new Agent({ keepAlive: true, maxSockets: 1 });
for (let count = 0; count < 150; count++) {
  const options = { agent, host: '127.0.0.1', port: server.address().port, path: `/${count}` };
  await new Promise((resolve) => get(options, (response) => response.resume().on('end', resolve)));
  await sleep(10);
}
agent.destroy();
server.close();
