// Asks the server at the port of its argument once with HTTP/1, and once with HTTP/2.
import { once } from 'node:events';
import { connect } from 'node:http2';
import { get } from 'node:https';

const origin = `https://127.0.0.1:${process.argv[2]}`;

async function askOnce() {
  await new Promise((resolve) => get(`${origin}/one`, { agent: false, rejectUnauthorized: false }, (response) => response.resume().on('end', resolve)));
}

async function askInSession() {
  const session = connect(origin, { rejectUnauthorized: false });
  await once(session.request({ ':path': '/two' }).resume(), 'end');
  session.close();
}

await askOnce();
await askInSession();
