// Tries each way to reach a host of world.mjs under the network guard, and prints how each has ended and what the guard has reported.

import { createSocket } from 'node:dgram';
import dns from 'node:dns';
import { lookup } from 'node:dns/promises';
import { once } from 'node:events';
import http from 'node:http';
import http2 from 'node:http2';
import net from 'node:net';
import tls from 'node:tls';
import { promisify } from 'node:util';
import { guardNetwork } from '../../../src/scheduler/guard/guardThread.ts';

const refused = [];
guardNetwork(process.env.ALLOWED_HOSTS.split(','), (host, port) => {
  if (!refused.includes(`${host} ${port}`)) refused.push(`${host} ${port}`);
});

const get = (host, options) => once(http.get({ host, port: 8000, agent: false, ...options }), 'response');
const resolvingTo = (...addresses) => ({ lookup: (_name, _options, done) => done(null, addresses.map(withFamily)) });
const withFamily = (address) => ({ address, family: net.isIP(address) });

function send(type, address) {
  return new Promise((resolve, reject) => createSocket(type).send(address, 8000, address, (error) => (error ? reject(error) : resolve())));
}

async function sendConnected(address) {
  const socket = createSocket('udp4');
  await promisify(socket.connect).call(socket, 8000, address);
  await promisify(socket.send).call(socket, `connected ${address}`);
}

function askServer(server, name) {
  const resolver = new dns.promises.Resolver();
  resolver.setServers([server]);
  return resolver.resolve4(name);
}

async function connectLocally() {
  await once(net.createServer().listen('/run/local.sock'), 'listening');
  await once(net.connect('/run/local.sock'), 'connect');
}

function getWithProxy() {
  process.env.HTTPS_PROXY = 'http://user:secret@localhost:3128';
  return get('127.0.0.1', { port: 3128 });
}

async function closeWhileResolving() {
  const socket = net.connect(3128, '192.0.2.9');
  await once(socket, 'connectionAttempt');
  await once(socket.destroy(), 'close');
}

// These start together, before any lookup of the allowed names.
const early = Promise.all([closeWhileResolving(), get('192.0.2.9'), send('udp4', '192.0.2.9')]);

const attempts = {
  'reached: an address of an allowed name that was not looked up': () => early,
  'reached: an allowed name': () => fetch('http://db.test:8000'),
  'reached: an allowed address': () => get('192.0.2.10'),
  'reached: the records of an allowed name': () => dns.promises.resolve4('db.test'),
  'reached: the second address of a name': () => get('any.test', resolvingTo('192.0.2.20', '127.0.0.1')),
  'reached: a lookup with a promise': async () => get((await lookup('db.test', undefined)).address),
  'reached: localhost': () => get('localhost'),
  'reached: a name below localhost': () => get('shop.localhost'),
  'reached: a name of the hosts file': () => get('app.test'),
  'reached: the records of localhost': () => dns.promises.resolve4('localhost'),
  'reached: loopback': () => Promise.all(['127.8.9.1', '::1', '0:0:0:0:0:0:0:1', '::ffff:7f00:1', '0.0.0.0', '::'].map((host) => get(host))),
  'reached: an own address': () => get('198.51.100.1'),
  'reached: a local socket': connectLocally,
  'reached: UDP on loopback': () => send('udp4', '127.0.0.1'),
  'ECONNREFUSED: TCP': () => once(net.connect(8000, '192.0.2.21'), 'connect'),
  'ECONNREFUSED: TCP again': () => once(net.connect(8000, '192.0.2.21'), 'connect'),
  'ECONNREFUSED: TLS': () => once(tls.connect(8000, '192.0.2.22'), 'connect'),
  'ECONNREFUSED: HTTP/2': () => once(http2.connect('http://192.0.2.23:8000'), 'connect'),
  'ECONNREFUSED: fetch': () => fetch('http://192.0.2.24:8000'),
  'ECONNREFUSED: IPv6': () => get('2001:db8::25'),
  'ECONNREFUSED: IPv4 mapped to IPv6': () => get('::ffff:192.0.2.26'),
  'ECONNREFUSED: a custom lookup of an allowed name': () => get('db.test', resolvingTo('192.0.2.27', '192.0.2.28')),
  'ECONNREFUSED: UDP': () => send('udp4', '192.0.2.29'),
  'ECONNREFUSED: UDP of IPv6': () => send('udp6', '2001:db8::30'),
  'ECONNREFUSED: connected UDP': () => sendConnected('192.0.2.31'),
  'ECONNREFUSED: another DNS server': () => askServer('192.0.2.54', 'db.test'),
  'ECONNREFUSED: a proxy on loopback': getWithProxy,
  'ENOTFOUND: a name': () => fetch('https://pay.test:8000'),
  'ENOTFOUND: a name below an allowed one': () => lookup('pay.db.test'),
  'ENOTFOUND: another machine in the hosts file': () => get('listed.test'),
  'ENOTFOUND: records': () => promisify(dns.resolveMx)('mail.test'),
  'ENOTFOUND: the name of an address': () => dns.promises.reverse('192.0.2.32'),
  'ENOTFOUND: the name of a service': () => dns.promises.lookupService('192.0.2.33', 80),
};

const endings = {};
for (const [name, attempt] of Object.entries(attempts))
  endings[name] = await attempt().then(
    () => ({ code: 'reached' }),
    (error) => ({ code: (error.cause ?? error).code, message: (error.cause ?? error).message }),
  );
console.log(JSON.stringify({ endings, refused }));
process.exit();
