// Sends and receives for a node, and prints its vector clock and its Lamport timestamp at each event, by the rules of the textbook.

import { createSocket } from 'node:dgram';

export const id = Number(process.argv[2]);
export const others = [0, 1, 2].filter((other) => other !== id);
const socket = createSocket('udp4');
let ports;
let vector = [0, 0, 0];
let lamport = 0;

export function tick() {
  vector[id]++;
  lamport++;
  console.log(`${id}: ${vector} at ${lamport}`);
  return lamport;
}

export function send(to, message) {
  tick();
  socket.send(JSON.stringify({ ...message, from: id, vector, lamport }), ports[to], '127.0.0.1');
}

export function join(start, receive) {
  socket.on('message', (bytes) => {
    const message = JSON.parse(bytes);
    vector = vector.map((count, node) => Math.max(count, message.vector[node]));
    lamport = Math.max(lamport, message.lamport);
    tick();
    receive(message);
  });
  socket.bind(0, '127.0.0.1', () => process.send({ type: 'port', port: socket.address().port }));
  process.on('message', (message) => {
    if (message === 'go') return start();
    if (message === 'stop') process.exit();
    ports = message.ports;
    process.send('ready');
  });
}
