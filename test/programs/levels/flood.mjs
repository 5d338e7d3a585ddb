// Sends more requests than the tracer records, and then one that gets no response.
import { once } from 'node:events';
import http from 'node:http';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';

let hasArrived = false;
const server = http.createServer(({ url }, response) => {
  if (url === '/hang') hasArrived = true;
  else response.end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const request = (path) => `GET ${path} HTTP/1.1\r\nHost: localhost\r\n\r\n`;
connect(server.address().port, '127.0.0.1')
  .resume()
  .write(request('/').repeat(11_000) + request('/hang'));
while (!hasArrived) await sleep(50);
for (let round = 0; round < 20; round++) await sleep(50);
process.exit();
