// What the programs share. Each case is sent by the request `/NAME`, and the last line has the library's verdict on each of its attempts.

import { once } from 'node:events';
import { createServer, get } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';

export const host = '127.0.0.1';
export const ports = JSON.parse(process.env.PORTS);

/** `sends`: by the name of a case. Resolves with their results. */
export async function sendCases(sends) {
  const results = {};
  const server = createServer(async (request, response) => {
    const name = request.url.slice(1);
    results[name] = await sends[name](name);
    response.end();
  });
  await once(server.listen(0, host), 'listening');
  const ask = async (name) => (await once(get({ host, port: server.address().port, path: `/${name}` }), 'response'))[0].resume();
  await Promise.all(Object.keys(sends).map(ask));
  return results;
}

/** The same function for each of the names. */
export const each = (names, send) => Object.fromEntries(names.map((name) => [name, send]));

export async function until(isDone) {
  while (!(await isDone())) await sleep(20);
}

/** For a library that reports only the number of attempts and the last state. */
export const verdictsOf = (attempts, hasSucceeded) => [...Array(attempts - 1).fill('retried'), hasSucceeded ? 'succeeded' : 'failed'];

export function report(verdicts) {
  console.log(JSON.stringify(verdicts));
  process.exit();
}
