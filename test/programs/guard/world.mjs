// node world.mjs ALLOWED_HOSTS COMMAND…: plays other machines and DNS inside a network namespace, and prints what COMMAND has sent them.
// The kernel delivers 192.0.2.0/24 and 2001:db8::/64 to this process, but no interface has them, so they are not this machine's own.

import { execFileSync, spawn } from 'node:child_process';
import { createSocket } from 'node:dgram';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { networkInterfaces } from 'node:os';
import { text } from 'node:stream/consumers';

if (Object.keys(networkInterfaces()).join() !== 'lo') throw new Error('Run this in a network namespace.');

const [allowed, command, ...args] = process.argv.slice(2);
const records = { 'db.test': 7, 'queue.test': 9, 'pay.test': 8 };
const arrived = new Set();

writeFileSync('/run/hosts', '127.0.0.1 localhost\n::1 localhost\n127.0.0.1 App.test # pay.test\n192.0.2.8 listed.test\n');
writeFileSync('/run/resolv.conf', 'nameserver 192.0.2.53\n');
const setup = `
  ip route add local 192.0.2.0/24 dev lo
  ip -6 route add local 2001:db8::/64 dev lo
  ip address add 198.51.100.1/32 dev lo
  mount -n --bind /run/hosts /etc/hosts
  mount -n --bind /run/resolv.conf /etc/resolv.conf`;
execFileSync('sh', ['-ec', `PATH=$PATH:/usr/sbin:/sbin${setup}`]);

for (const port of [8000, 3128]) {
  const server = createServer((socket) => {
    arrived.add(`tcp ${socket.localAddress.replace('::ffff:', '')} ${port}`);
    socket.on('error', () => {}).once('data', () => socket.end('HTTP/1.1 200 OK\r\nConnection: close\r\n\r\n'));
  });
  await once(server.listen(port), 'listening');
}

const datagrams = createSocket('udp6').on('message', (message) => arrived.add(`udp ${message}`));
await once(datagrams.bind(8000), 'listening');

for (const address of ['192.0.2.53', '192.0.2.54']) {
  const dns = createSocket('udp4').on('message', (query, from) => dns.send(answer(query, address), from.port, from.address));
  await once(dns.bind(53, address), 'listening');
}

function answer(query, server) {
  const labels = [];
  let at = 12;
  for (; query[at] > 0; at += query[at] + 1) labels.push(query.toString('latin1', at + 1, at + 1 + query[at]));
  const name = labels.join('.').toLowerCase();
  arrived.add(`dns ${server} ${name}`);

  const hasRecord = query.readUInt16BE(at + 1) === 1 && name in records;
  const header = [query[0], query[1], 0x81, 0x80, 0, 1, 0, Number(hasRecord), 0, 0, 0, 0];
  const record = hasRecord ? [0xc0, 12, 0, 1, 0, 1, 0, 0, 0, 0, 0, 4, 192, 0, 2, records[name]] : [];
  return Buffer.from([...header, ...query.subarray(12, at + 5), ...record]);
}

const child = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'], env: { ...process.env, ALLOWED_HOSTS: allowed } });
const printed = JSON.parse(await text(child.stdout));
console.log(JSON.stringify({ ...printed, arrived: [...arrived].sort() }));
process.exit();
