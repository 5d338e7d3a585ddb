// One line throws different errors, and a clause destructures the error that it catches.
import { once } from 'node:events';
import { createServer } from 'node:http';

async function pay(reason) {
  throw new Error(reason); // finds: request-failed: 3 of 5 GET /pay responded with 500: Error: gateway is down // finds: request-failed: 2 of 5 GET /pay responded with 500: errors such as Error: card 1 declined
}

async function greet() {
  throw 'Zelda'; // finds: request-failed: GET /greet responded with 500: the thrown string "Zelda"
}

const server = createServer(async (request, response) => {
  try {
    await (request.url === '/greet' ? greet() : pay(request.headers.reason));
  } catch ({ message }) {
    response.writeHead(500).end(message);
  }
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const send = async (path, reason) => (await fetch(`http://127.0.0.1:${server.address().port}${path}`, { headers: { reason } })).text();
for (const reason of ['card 1 declined', 'card 22 declined', 'gateway is down', 'gateway is down', 'gateway is down']) await send('/pay', reason);
await send('/greet', '');
server.close();
