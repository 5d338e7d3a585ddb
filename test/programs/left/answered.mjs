// Has promises that no call waits for. Each comment is an entry of what is left.
import { once } from 'node:events';
import { createServer } from 'node:http';
import { finished } from 'node:stream/promises';
import { follow } from 'library';

async function list(response) {
  await once(response, 'close');
  await new Promise(setImmediate);
}
const quick = async () => await null;

const server = createServer(async (_request, response) => {
  list(response); // dropped-promise: Nothing waited for this call of list, and GET / got its response before the call finished.
  void list(response);
  quick();
  finished(response);
  await new Promise(setImmediate);
  response.end();
});
await once(server.listen(0, '127.0.0.1'), 'listening');
await (await fetch(`http://127.0.0.1:${server.address().port}`)).text();
server.close().closeAllConnections();

follow(new Promise(() => {})).catch(() => {}); // wait: A promise that was created here never settled, and something still waits for it.
follow(Promise.race([new Promise(() => {}), 'first']));
follow(new Promise((resolve) => resolve()));
new Promise(() => {});
