// The tracer follows web streams, because this file names ReadableStream.
import { once } from 'node:events';
import { createServer } from 'node:http';

const server = createServer((request, response) => request.pipe(response)).listen(0, '127.0.0.1');
await once(server, 'listening');
const response = await fetch(`http://127.0.0.1:${server.address().port}`, { method: 'POST', body: 'tea' });
globalThis.copy = response.clone(); // stream: A stream (ReadableStream) has unread data and no reader.
await response.text();
server.close();
