// A request takes a free socket that its timeout has just destroyed: https://github.com/node-modules/agentkeepalive/issues/23
const { createServer } = require('node:http');
const { text } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { assertNoError, listen, request } = require('./parts/setup.cjs');
const Agent = require('agentkeepalive');

async function main() {
  const server = createServer((_, response) => response.end('ok'));
  const url = await listen(server);
  const agent = new Agent({ keepAliveTimeout: 50, timeout: 30_000 });
  for (let poll = 0; poll < 2; poll++) {
    await text(await assertNoError('ECONNRESET', 'a request was sent on a destroyed socket', request(url, { agent })));
    await sleep(80);
  }
  server.close();
}

main();
