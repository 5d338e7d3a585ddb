// Sends named messages on each transport to a child process and a worker. The child is killed once, and comes back on its port.
import { fork } from 'node:child_process';
import { channel } from 'node:diagnostics_channel';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { isMainThread, parentPort, Worker } from 'node:worker_threads';

if (!isMainThread) {
  const [message] = await once(parentPort, 'message');
  parentPort.postMessage(['done', message.word]);
} else if (process.send) {
  const server = createServer((socket) => socket.on('error', () => {}).once('data', () => socket.write('{"kind":"voteReply"}\n')));
  await once(server.listen(Number(process.argv[2]), '127.0.0.1'), 'listening');
  process.send({ cmd: 'ready', port: server.address().port });
} else {
  let port = 0;
  for (const serialization of ['json', 'advanced']) {
    const child = fork(import.meta.filename, [port], { serialization });
    [{ port }] = await once(child, 'message');
    const socket = connect(port, '127.0.0.1').on('error', () => {});
    socket.write('{"kind":"hello","text":"sécret"}\n{"kind":"vote"}\n');
    await once(socket, 'data');
    socket.destroy();
    child.kill('SIGKILL');
    await once(child, 'exit');
  }
  const worker = new Worker(import.meta.filename, { name: 'helper' });
  worker.postMessage({ op: 'add', word: 'hunter' });
  await once(worker, 'message');
  performance.mark('the end');
  const trace = channel('trace-concurrency');
  trace.publish({ node: 'boss' });
  for (const count of [1, 1, 2]) publishCount(trace, count);
  trace.publish({ state: { nested: {} } });
  trace.publish(new Proxy({}, { get: () => process.exit(9), ownKeys: () => process.exit(9) }));
}

function publishCount(trace, count) {
  trace.publish({ state: { count }, depth: 1 });
}
