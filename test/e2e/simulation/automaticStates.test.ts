// The states that a diagram shows without an option take part in a search.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { launchHere } from '../support/launchHere.ts';
import { makeFolder } from '../support/runs.ts';

const peer = `const id = Number(process.argv[2]);
class Peer { role = 'follower'; lead() { this.role = 'leader'; } }
class Job { role = 0; start() { this.role = Math.PI; } }
const [peer, job] = [new Peer(), new Job()];
job.start();
const socket = require('node:dgram').createSocket('udp4').on('message', () => peer.lead());
socket.bind(7001 + id, '127.0.0.1', () => setTimeout(() => socket.send('LEAD', 7002 - id, '127.0.0.1'), 100));
setTimeout(() => socket.close(), 500);
`;

it('--expect means the band if another object has a field of the same name', async () => {
  const cwd = makeFolder();
  writeFileSync(join(cwd, 'peer.cjs'), peer);
  const options = ['--faults=lose', '--json', '--runs=1', '--no-timeline', '--expect', 'at most one role=leader'];
  const { stdout, stderr } = await launchHere(cwd, ['explore', ...options, '--start', 'node peer.cjs 0', '--start', 'node peer.cjs 1']);
  expect(stderr).toBe('');
  const { cluster, file } = JSON.parse(stdout).failure;
  expect([cluster.kind, JSON.parse(readFileSync(file, 'utf8')).fields]).toEqual(['invariant', { stateFields: ['Peer.role'] }]);
});
