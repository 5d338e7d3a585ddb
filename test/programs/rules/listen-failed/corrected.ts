// The system chooses a free port.
import { once } from 'node:events';
import { createServer } from 'node:http';

const earlier = createServer().listen(0, '127.0.0.1').unref();
await once(earlier, 'listening');

const server = createServer().listen(0, '127.0.0.1');
await once(server, 'listening');
console.log('listening');
server.close();
