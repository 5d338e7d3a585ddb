// Writes to each server on a connection that stays open, and to the last one also on new connections.
// Arguments: the number of seconds, and the servers.

import { Agent, request } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [seconds, ...servers] = process.argv.slice(2);
const endMs = performance.now() + seconds * 1000;

function put(server, agent) {
  return new Promise((resolve) => {
    const sent = request(`http://${server}/v3/kv/put`, { method: 'POST', agent }, (response) => response.resume().on('end', resolve));
    sent.on('error', resolve).end(JSON.stringify({ key: btoa('color'), value: btoa('green') }));
  });
}

async function keepWriting(server, keepAlive) {
  const agent = new Agent({ keepAlive });
  while (performance.now() < endMs) {
    await put(server, agent);
    await sleep(100);
  }
  agent.destroy();
}

await Promise.all([...servers.map((server) => keepWriting(server, true)), keepWriting(servers.at(-1), false)]);
