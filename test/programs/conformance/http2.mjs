// Promises that each HTTP/2 stream delivers headers, data and trailers in order, and that a session closes after its streams.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect, constants, createServer } from 'node:http2';
import { promisify } from 'node:util';
import { assertBytes, check, closed, inOrder, listen, pattern, readAll } from './parts/checks.mjs';

async function withSession(onStream, use) {
  const server = createServer().on('stream', onStream);
  const session = connect(`http://127.0.0.1:${await listen(server)}`);
  await once(session, 'connect');
  await use(session);
  await Promise.all([closed(session), closed(server), session.close(), server.close()]);
}

function echoWithTrailers(stream) {
  stream.respond({ ':status': 200 }, { waitForTrailers: true });
  stream.on('wantTrailers', () => stream.sendTrailers({ done: 'yes' })).pipe(stream);
}

check('overlapping streams get their own bodies', () =>
  withSession(echoWithTrailers, (session) => {
    const echo = async (length) => {
      const stream = session.request({ ':method': 'POST' });
      const events = ['response', 'trailers', 'end', 'close'];
      const step = inOrder(`events of a stream of ${length} bytes`, events);
      for (const event of events) stream.on(event, () => step(event));
      assertBytes(await readAll(stream.end(pattern(length))), pattern(length));
    };
    return Promise.all([5, 200_000, 20_000].map(echo));
  }));

check('a refused stream fails alone', () =>
  withSession((stream) => stream.on('error', () => {}).close(constants.NGHTTP2_REFUSED_STREAM), async (session) => {
    const stream = session.request().on('error', () => {});
    await closed(stream.resume());
    assert.equal(stream.rstCode, constants.NGHTTP2_REFUSED_STREAM);
    await promisify(session.ping).call(session);
  }));
