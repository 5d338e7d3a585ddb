// What is said about servers and their clients that do nothing wrong.

import { expect, it } from 'vitest';
import { giveUpMarksOf } from '../../../src/analysis/abandoned/marks.ts';
import { activitiesOf } from '../../../src/analysis/activities/taskActivities.ts';
import { outputOfActivity } from '../../../src/analysis/flows/flowTree.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../../src/text/translate.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const sdk = `import { createServer } from 'node:http';
const model = createServer((_, response) => setTimeout(() => response.end(), 150)).listen(0, '127.0.0.1').unref();
model.on('connection', (socket) => socket.unref());
async function delay(ms) { return new Promise((resolve) => setTimeout(resolve, ms)); }
export async function respondLater(response, ms) {
  await null;
  await delay(ms);
  await fetch('http://127.0.0.1:' + model.address().port);
  response.end();
}`;

function traceOfServer(handler, client) {
  const source = `import { once } from 'node:events'; import { createServer, get } from 'node:http'; import { respondLater } from 'sdk';
const server = createServer((request, response) => {
  ${handler}
});
await once(server.listen(0, '127.0.0.1'), 'listening');
const request = get({ host: '127.0.0.1', port: server.address().port, agent: false });
${client}
server.close();`;
  return traceOfRun({
    files: { 'server.mjs': source, 'node_modules/sdk/index.js': sdk, 'node_modules/sdk/package.json': '{ "type": "module" }' },
    args: ['--level=full', 'server.mjs'],
  });
}

const awaitResponse = `(await once(request, 'response'))[0].resume();`;

it('a delay within a package is no timeout', async () => {
  const trace = await traceOfServer('respondLater(response, 200);', awaitResponse);
  expect(activitiesOf(trace)[0]).toHaveLength(2);
  expect(giveUpMarksOf(trace).all).toEqual([]);
});

it('a handler that responds after its client has left has not forgotten to respond', async () => {
  const leave = `request.on('error', () => {}); await new Promise((resolve) => setTimeout(resolve, 1500)); request.destroy();`;
  const trace = await traceOfServer('respondLater(response, 2000);', leave);
  expect(trace.observations.map(({ kind }) => kind)).toContain('unansweredRequest');
  expect(collectFindings(trace).map(({ rule }) => rule)).not.toContain('never-settled');
});

it.each([
  ['request.destroy()', /^The client left after .* It is unknown whether/],
  ['server.closeAllConnections()', /^A request got no response for .* End the response/],
])('a request that %s ends before its response is said to be left only by its client', async (close, text) => {
  const pause = (ms) => `await new Promise((resolve) => setTimeout(resolve, ${ms}));`;
  const client = `request.on('error', () => {}); ${pause(3000)} ${close}; ${pause(500)} process.exit();`;
  const trace = await traceOfServer('respondLater(response, 60_000);', client);
  const { message, suggestion } = collectFindings(trace).find(({ rule }) => rule === 'never-settled');
  expect(`${translateText(message)} ${translateText(suggestion)}`).toMatch(text);
});

it('a status that the code sends itself leads to that line, and not to an error handler', async () => {
  const [{ suggestion }] = collectFindings(await traceOfServer('response.writeHead(503).end();', awaitResponse));
  expect(translateText(suggestion)).toBe('Your code sends this status itself, at server.mjs:3. Check the condition that leads there.');
});

it('what a client prints about a message is no output of the request that has sent it', async () => {
  const files = {
    'client.mjs': `import { fork } from 'node:child_process';
const server = fork('server.mjs').on('message', (message) => {
  if (message.port) return void fetch('http://127.0.0.1:' + message.port).then(() => server.kill());
  console.log('seen by the client');
});`,
    'server.mjs': `import { createServer } from 'node:http';
const server = createServer((request, response) => {
  console.log('handled');
  process.send({});
  setTimeout(() => response.end(), 100);
}).listen(0, '127.0.0.1', () => process.send({ port: server.address().port }));`,
  };
  const trace = await traceOfRun({ files, args: ['client.mjs'] });
  expect(outputOfActivity(trace, activitiesOf(trace).flat()[0])).toEqual(['handled']);
});
