// Callers give up in four ways, and their work goes on.
// trace-concurrency-ignore-file slow-await, sequential-awaits -- the cases run one after another
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

const server = createServer((incoming, response) => (incoming.url === '/book' ? book() : response.end()));
await once(server.listen(0, '127.0.0.1'), 'listening');
const origin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;

async function book(): Promise<void> {
  await sleep(400);
  await writeFile('bookings.txt', ''); // finds: continues-after-timeout: book wrote to bookings.txt … after its client had disconnected.
  server.emit('booked');
}

async function notify(_signal: AbortSignal): Promise<void> {
  await sleep(250);
  await fetch(`${origin}/mail`, { method: 'POST' }); // finds: continues-after-timeout: notify sent POST …/mail … after its signal had been aborted. Its caller still had to wait for it.
}

async function report(): Promise<void> {
  await sleep(250);
  await writeFile('report.txt', ''); // finds: continues-after-timeout: report wrote to report.txt … after its timeout had fired.
}

async function search(signal: AbortSignal): Promise<void> {
  await sleep(300); // finds: continues-after-timeout: search went on for … after its timeout had fired. Its caller still had to wait for it.
  signal.throwIfAborted();
  await writeFile('results.txt', '');
}

const booking = request(`${origin}/book`, { method: 'POST' }).on('error', () => {});
server.once('request', () => booking.destroy());
booking.end();
await once(server, 'booked');

const button = new AbortController();
setTimeout(() => button.abort(), 20);
await notify(button.signal);

await Promise.race([report(), sleep(20)]);
await search(AbortSignal.timeout(20)).catch(() => {});
server.close().closeAllConnections();
