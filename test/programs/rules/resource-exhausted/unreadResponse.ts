// A response that nothing reads holds the only socket of an agent.
import { Agent, createServer, get } from 'node:http';
import type { AddressInfo } from 'node:net';

const agent = new Agent({ keepAlive: true, maxSockets: 1 });
const server = createServer({ keepAliveTimeout: 0 }, (_request, response) => response.end('body')).listen(0, '127.0.0.1', () => {
  const options = { agent, host: '127.0.0.1', port: (server.address() as AddressInfo).port };
  get(options, (response) => response.resume());
  get(options, () => console.log('stop me')); // finds: resource-exhausted: Responses to this request were never read, …
  get(options, (response) => response.resume());
});
