// An origin for measurements, in a process of its own. It does not parse requests, so most of the CPU time remains for the client.

import { fork } from 'node:child_process';
import { once } from 'node:events';
import type { AddressInfo } from 'node:net';
import { createServer } from 'node:tls';
import { createCertificate } from './certificate.ts';

// A proxy can't reach the loopback interface of this machine.
process.env.no_proxy = '127.0.0.1';

/** Answers each request with 1 kB after the delay. */
export async function startFastOrigin(delayMs: number) {
  const child = fork(import.meta.filename, [String(delayMs)]);
  const [address] = (await once(child, 'message')) as [{ url: string; ca: string }];
  return { ...address, close: () => child.disconnect() };
}

if (process.argv[1] === import.meta.filename) {
  const [delayMs, certificate] = [Number(process.argv[2]), createCertificate()];
  const response = Buffer.from(`HTTP/1.1 200 OK\r\ncontent-type: text/plain\r\ncontent-length: 1000\r\n\r\n${'0123456789'.repeat(100)}`);
  const server = createServer({ ...certificate, noDelay: true }, (socket) => {
    const respond = () => socket.write(response);
    // A short request is one TLS record, and the next one follows only after the response.
    socket.on('data', delayMs === 0 ? respond : () => setTimeout(respond, delayMs)).on('error', () => {});
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  process.on('disconnect', () => process.exit());
  process.send!({ url: `https://127.0.0.1:${(server.address() as AddressInfo).port}`, ca: certificate.cert });
}
