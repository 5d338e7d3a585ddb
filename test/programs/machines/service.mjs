// Two services in one file. Arguments: the address to listen on, and for the first service the URL of the second.
// Prints its port. /slow takes 400 ms in the second service; /end ends both.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

const [address, next] = process.argv.slice(2);

async function countStock({ url, headers }) {
  if (url === '/slow') await sleep(400 + extraMs(headers));
  return '7';
}

async function askStock({ url, headers }) {
  const response = await fetch(next + url, { headers: { traceparent: headers.traceparent ?? '', 'sent-at': headers['sent-at'] ?? '' } });
  return response.text();
}

/** For a request with this header, the sleep stays its longest part, however slowly it has come here. */
function extraMs(headers) {
  return headers['sent-at'] ? 3 * (Date.now() - headers['sent-at']) : 0;
}

const server = createServer(async function handle(request, response) {
  response.end(await (next === undefined ? countStock(request) : askStock(request)));
  if (request.url === '/end') server.close();
});
const { hostname, port } = new URL(`http://${address}`);
server.listen(Number(port), hostname, () => console.log(server.address().port));
