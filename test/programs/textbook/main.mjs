// Starts three nodes of the algorithm in its argument, and stops them when all are done.

import { fork } from 'node:child_process';

const nodes = [0, 1, 2].map((id) => fork(new URL(process.argv[2], import.meta.url), [String(id)]));
const ports = [];
const counts = { port: 0, ready: 0, done: 0 };
const answers = { port: { type: 'peers', ports }, ready: 'go', done: 'stop' };
for (const [id, node] of nodes.entries())
  node.on('message', (message) => {
    const type = message.type ?? message;
    ports[id] ??= message.port;
    if (++counts[type] === nodes.length) for (const each of nodes) each.send(answers[type]);
  });
