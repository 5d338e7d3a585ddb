// A server runs until a signal, and then ends by itself.
import { createServer } from 'node:net';

const server = createServer().listen(0, '127.0.0.1');
process.once('SIGTERM', () => server.close());
setTimeout(() => process.kill(process.pid, 'SIGTERM'), 600);
