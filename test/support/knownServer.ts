// Generates a server whose requests have known parts, and which prints its own measurement of their shares.

import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';

const routeCount = 3;
const requestCount = 45;
const clientCount = 3;

/** Each line of output is `LABEL=SHARE`, with the label of the row that the report must have. */
const prelude = `import { writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';
const now = () => performance.now();
const runs = [], waits = [], requests = [];
function compute(name, request, ms) { const from = now(); while (now() < from + ms); runs.push({ name, request, from, to: now() }); }
const startWait = (name, request, ms) => ({ name, request, from: now(), due: now() + ms });
const endWait = (wait) => waits.push({ ...wait, to: now() });
const overlap = (a, from, to) => Math.max(0, Math.min(a.to, to) - Math.max(a.from, from));
function report() {
  const add = (sums, label, ms) => sums.set(label, (sums.get(label) ?? 0) + ms);
  const sharesOf = (own) => {
    const sums = new Map();
    for (const run of runs) if (own.includes(run.request)) add(sums, run.name + ' ran', run.to - run.from);
    for (const wait of waits.filter(({ request }) => own.includes(request))) {
      add(sums, wait.name + ' waited for a timer', wait.to - wait.from);
      for (const run of runs) {
        add(sums, 'server.mjs was busy with ' + run.name, overlap(run, wait.due, wait.to));
        add(sums, wait.name + ' waited for a timer', -overlap(run, wait.due, wait.to));
      }
    }
    const total = own.reduce((sum, { from, to }) => sum + to - from, 0);
    return Array.from(sums, ([label, ms]) => label + '=' + (ms / total).toFixed(3));
  };
  for (const line of sharesOf(requests)) console.log(line);
  for (const [route, own] of Map.groupBy(requests, ({ url }) => url)) for (const line of sharesOf(own)) console.log('GET ' + route + ': ' + line);
  console.log('busy=' + performance.eventLoopUtilization(lastUse, firstUse).utilization.toFixed(3));
}
let firstUse, lastUse = performance.eventLoopUtilization();
async function unimportant() { await delay(1); }
`;

const listener = `const server = createServer(async function respond({ url }, response) {
  firstUse ??= performance.eventLoopUtilization();
  const request = { url, from: now() };
  await routes[url](request);
  const from = now();
  response.end();
  runs.push({ name: 'respond', request, from, to: now() });
  requests.push(Object.assign(request, { to: now() }));
  lastUse = performance.eventLoopUtilization();
  if (requests.length === ${requestCount}) response.on('close', () => server.close(report));
}).listen(0, '127.0.0.1', () => writeFileSync('port', String(server.address().port)));
`;

/** Each route computes, waits beside a shorter wait, and computes again. The last request of the first route also waits long. */
export function generateServer(seed: number): string {
  let state = seed;
  const between = (min: number, max: number): number => {
    state = (state * 48271) % 2147483647;
    return min + (state % (max - min + 1));
  };
  const routes = Array.from({ length: routeCount }, (_, at) => {
    const waitMs = between(30, 150);
    return `async function parse${at}(request) { compute('parse${at}', request, ${between(5, 25)}); }
async function load${at}(request) { const wait = startWait('load${at}', request, ${waitMs}); await delay(${waitMs}); endWait(wait); }
async function render${at}(request) { compute('render${at}', request, ${between(5, 50)}); }
routes['/${'abc'[at]}'] = async function route${at}(request) {
  await parse${at}(request);
  await Promise.all([unimportant(), load${at}(request)]);
  ${at === 0 ? 'if (++served === 15) await rare(request);' : ''}
  await render${at}(request);
};`;
  });
  const rare = `async function rare(request) { const wait = startWait('rare', request, 600); await delay(600); endWait(wait); }`;
  return [prelude, 'const routes = {};', 'let served = 0;', rare, ...routes, listener].join('\n');
}

/** Sends the requests from this process, which is not traced, once the server in `cwd` listens. */
export async function loadServer(cwd: string): Promise<void> {
  const file = join(cwd, 'port');
  while (!existsSync(file) || readFileSync(file, 'utf8') === '') await sleep(20);
  let sent = 0;
  const client = async (): Promise<void> => {
    while (sent < requestCount) await (await fetch(`http://127.0.0.1:${readFileSync(file, 'utf8')}/${'abc'[sent++ % routeCount]}`)).text();
  };
  await Promise.all(Array.from({ length: clientCount }, client));
}
