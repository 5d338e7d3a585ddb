// Promises that HTTP requests get their own responses, whole and in order, with keep-alive, pipelining and aborts.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { Agent, createServer, get, request } from 'node:http';
import { connect } from 'node:net';
import { assertBytes, check, closed, inOrder, listen, pattern, range, readAll } from './parts/checks.mjs';

const host = '127.0.0.1';

// Node's own timeouts are off: they could fire on a slow machine.
async function withServer(handler, use) {
  const server = createServer({ keepAliveTimeout: 0, headersTimeout: 0, requestTimeout: 0 }, handler);
  await use(await listen(server), server);
  await once(server.close(), 'close');
}

check('queued requests share one connection, in order', () => {
  const served = inOrder('requests on one connection', ['connection', '/0', '/1', '/2', '/3']);
  const answer = (incoming, response) => {
    served(incoming.url);
    response.end(incoming.url);
  };
  return withServer(answer, async (port, server) => {
    server.on('connection', () => served('connection'));
    const agent = new Agent({ keepAlive: true, maxSockets: 1 });
    const load = async (index) => String(await readAll((await once(get({ host, port, agent, path: `/${index}` }), 'response'))[0]));
    assert.deepEqual(await Promise.all(range(4).map(load)), ['/0', '/1', '/2', '/3']);
    agent.destroy();
  });
});

check('pipelined responses keep the order of their requests', () =>
  withServer((incoming, response) => setTimeout(() => response.end(`<${incoming.url}>`), +incoming.url.slice(1)), async (port) => {
    const socket = connect(port, host);
    socket.write('GET /9 HTTP/1.1\r\nHost: a\r\n\r\nGET /1 HTTP/1.1\r\nHo');
    setTimeout(() => socket.write('st: a\r\n\r\nGET /4 HTTP/1.1\r\nHost: a\r\nConnection: close\r\n\r\n'), 2);
    assert.deepEqual(String(await readAll(socket)).match(/<.*?>/g), ['</9>', '</1>', '</4>']);
  }));

check('a large body is echoed after 100 Continue', () =>
  withServer((incoming, response) => incoming.pipe(response), async (port) => {
    const outgoing = request({ host, port, method: 'POST', agent: false, headers: { expect: '100-continue' } });
    const events = ['socket', 'continue', 'response', 'close'];
    const step = inOrder('events of a request', events);
    for (const event of events) outgoing.on(event, () => step(event));
    outgoing.on('continue', () => outgoing.end(pattern(400_000)));
    const [response] = await once(outgoing, 'response');
    assertBytes(await readAll(response), pattern(400_000));
    assert.ok(response.complete);
  }));

check('the server notices a client that goes away', () =>
  withServer(() => {}, async (port, server) => {
    const outgoing = get({ host, port, agent: false });
    const [, response] = await once(server, 'request');
    const [[error]] = await Promise.all([once(outgoing.destroy(), 'error'), closed(response)]);
    assert.equal(error.code, 'ECONNRESET');
    assert.ok(!response.writableFinished);
  }));

check('an upgrade loses no bytes', () =>
  withServer(() => {}, async (port, server) => {
    const client = connect(port, host).resume();
    client.write('GET / HTTP/1.1\r\nHost: a\r\nConnection: upgrade\r\nUpgrade: test\r\n\r\nfirst');
    const [, socket, head] = await once(server, 'upgrade');
    client.end(' second');
    assert.equal(`${head}${await readAll(socket)}`, 'first second');
    socket.end();
  }));
