// As in Express 5, the callback also gets the error. It ignores its argument, so the program ends with code 0.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';

const earlier = createServer().listen(0, '127.0.0.1').unref();
await once(earlier, 'listening');
const { port } = earlier.address() as AddressInfo;

const onListening = (): void => console.log('listening');
const server = createServer().once('error', onListening);
server.listen(port, '127.0.0.1', onListening); // finds: listen-failed: The server could not listen on 127.0.0.1:…, because that address is in use (EADDRINUSE).
