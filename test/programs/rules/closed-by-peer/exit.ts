// One child exits during a write, one before its answer, and one after its write.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const result = { type: 'result', rows: 'x'.repeat(4_000_000) };
if (process.argv[2] === 'hasty') {
  process.send!(result);
  process.exit(0); // finds: closed-by-peer: … called process.exit during a write, so result did not arrive in full.
} else if (process.argv[2] === 'patient') {
  process.send!(result, () => process.exit(0));
} else if (process.argv[2] === 'server') {
  const server = createServer(() => {
    process.exit(0); // finds: closed-by-peer: … called process.exit before it had responded to GET /report, so the client got ….
  }).listen(0, '127.0.0.1', () => process.send!((server.address() as AddressInfo).port));
} else {
  // One after the other, so that no await takes half of the run.
  await once(fork(import.meta.filename, ['hasty']), 'close');
  await once(fork(import.meta.filename, ['patient']), 'close');
  const [port] = await once(fork(import.meta.filename, ['server']), 'message');
  await fetch(`http://127.0.0.1:${port}/report`).catch(() => {});
}
