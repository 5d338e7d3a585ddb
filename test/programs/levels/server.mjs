// A server that is idle between its requests. `/block` blocks the event loop, and `/fail` fails.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

async function quick() {}
async function handle({ url }, response) {
  await quick();
  if (url === '/block') for (const start = process.cpuUsage(); process.cpuUsage(start).user < 300_000; ) for (let i = 0; i < 1e6; i++);
  await sleep(url === '/slow' ? 600 : 1);
  response.writeHead(url === '/fail' ? 500 : 200).end();
  if (url === '/stop') server.close();
}
const server = createServer(handle).listen(0, '127.0.0.1', () => console.log(server.address().port));
