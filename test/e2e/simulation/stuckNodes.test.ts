// A search for faults fails a run that ends by itself and leaves calls stuck.

import { expect, it } from 'vitest';
import { makeFolder } from '../../unit/cli/commandLine.ts';
import { launchHere } from '../support/launchHere.ts';

const server = `const socket = require('node:dgram').createSocket('udp4');
socket.on('message', (_, { port }) => socket.send('pong', port, '127.0.0.1')).bind(4100, '127.0.0.1');`;
/** It closes its socket after a while, but does not reject the call that waits. */
const client = `const socket = require('node:dgram').createSocket('udp4');
async function ask() {
  socket.send('ping', 4100, '127.0.0.1');
  await new Promise((resolve) => socket.once('message', resolve));
}
setTimeout(ask, 100);
setTimeout(() => socket.close(), 2000);`;

async function search(faults: string) {
  const cwd = makeFolder({ 'server.cjs': server, 'client.cjs': client });
  const options = ['--faults', faults, '--runs=12', '--json', '--no-timeline', '--out=a.schedule.json', '--start', 'node server.cjs'];
  const { stdout, code } = await launchHere(cwd, ['explore', ...options, 'client.cjs']);
  return { cwd, code, report: JSON.parse(stdout) };
}

it('a lost datagram that leaves a call stuck is a failure, which replays', async () => {
  const { cwd, code, report } = await search('lose');
  expect([code, report.failure?.error]).toEqual([1, 'Calls never settled']);
  expect(await launchHere(cwd, ['replay', 'a.schedule.json'])).toMatchObject({ code: 1, stderr: expect.stringContaining('client.cjs:4') });
});

it('a wait for a node that a fault has ended passes', async () => {
  const { code, report } = await search('kill');
  expect([code, report.kind]).toEqual([0, 'noFailure']);
  expect(report.tried.faults.kill).toBeGreaterThan(0);
});
