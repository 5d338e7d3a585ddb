// A server for HTTP/1 and HTTP/2 over TLS, whose answer takes 300 ms. Writes its port to the file of its argument, and ends after two requests.
import { writeFileSync } from 'node:fs';
import { createSecureServer } from 'node:http2';
import { setTimeout as sleep } from 'node:timers/promises';
import { cert, key } from '../conformance/parts/certificate.mjs';

let answered = 0;
async function countStock(_request, response) {
  await sleep(300);
  response.end('7');
  if (++answered === 2) server.close();
}

const server = createSecureServer({ key, cert, allowHTTP1: true }, countStock);
server.listen(0, '127.0.0.1', () => writeFileSync(process.argv[2], String(server.address().port)));
