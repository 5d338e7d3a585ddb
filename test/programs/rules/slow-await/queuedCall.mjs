// A quick call waits for the only connection of its agent.
import { Agent, createServer, get } from 'node:http';

const server = createServer((req, res) => setTimeout(() => res.end(), req.url === '/export' ? 1500 : 5));
await new Promise((resolve) => server.listen(0, '127.0.0.1', resolve));
const options = { host: '127.0.0.1', port: server.address().port, agent: new Agent({ maxSockets: 1 }) };

async function loadPrice() {
  await new Promise((resolve) => get({ ...options, path: '/price' }, (answer) => resolve(answer.resume()))); // finds: slow-await: The run took …. It waited for GET …/price (… queued, … at the server). Meanwhile, GET … held a connection to that host.
}

get({ ...options, path: '/export' }, (answer) => answer.resume());
await loadPrice();
server.close();
