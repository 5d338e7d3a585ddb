// Sends three requests on one connection without waiting for their responses. The first one takes longest.

import { once } from 'node:events';
import { createServer } from 'node:http';
import { connect } from 'node:net';

const { promise: lastAnswered, resolve } = Promise.withResolvers();
const server = createServer(async ({ url }, response) => {
  if (url === '/first') await lastAnswered;
  response.statusCode = { '/first': 200, '/second': 503, '/third': 201 }[url];
  response.end(url);
  if (url === '/third') setTimeout(resolve, 5);
});
await once(server.listen(0, '127.0.0.1'), 'listening');

const socket = connect(server.address().port, '127.0.0.1');
socket.write('GET /first HTTP/1.1\r\nHost: a\r\n\r\nGET /second HTTP/1.1\r\nHost: a\r\n\r\n');
socket.write('GET /third HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n');
console.log((await socket.setEncoding('utf8').toArray()).join('').match(/\/[a-z]+/g).join(' '));
server.close();
