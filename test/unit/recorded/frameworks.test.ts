// A server whose requests run only the code of a package: its repeated and slow commands, its computing, and the errors that it catches.

import { expect, it } from 'vitest';
import { flowsOf } from '../../../src/analysis/flows/flows.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { longestPipelineOf } from '../../../src/analysis/workload/pipelines.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { flowTree } from '../../../src/cli/flows/flowText.ts';
import { newViewOptions } from '../../../src/layout/rows.ts';
import { layoutTile } from '../../../src/layout/tile.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { describeUnowned } from '../../../src/report/commandOwners.ts';
import { translateText } from '../../../src/text/translate.ts';
import { layoutActivities } from '../../../src/viewmodel/activities/activityLanes.ts';
import { startFakeRedis } from '../../support/fakeRedis.ts';
import { noColors } from '../../support/noColors.ts';
import { traceOfRun } from '../../support/storedRuns.ts';

const framework = `const { once } = require('node:events');
const { createServer } = require('node:http');
const { connect } = require('node:net');
const { PassThrough } = require('node:stream');
const { setImmediate: nextTurn, setTimeout: sleep } = require('node:timers/promises');
const socket = connect(process.env.PORT, '127.0.0.1').setNoDelay().unref();
const waiting = [];
socket.on('data', (bytes) => String(bytes).match(/^[$+]/gm).forEach(() => waiting.shift()()));
const send = (...words) => new Promise((resolve) => {
  waiting.push(resolve);
  socket.write('*' + words.length + '\\r\\n' + words.map((word) => '$' + word.length + '\\r\\n' + word + '\\r\\n').join(''));
});
const keys = Array.from({ length: 12 }, (_, at) => 'key' + at);
const renderers = [require('templates'), require('styles'), require('markup')];
const routes = {
  async '/cart'() {
    for (const [at, key] of keys.entries()) {
      await send('GET', key);
      if (at % 4 === 0) await send('SET', key, 'seen');
    }
  },
  '/search': () => send('KEYS', 'key'),
  async '/hook'(plugin) { plugin.decorate({}); },
  '/together': () => Promise.all(keys.map((key) => send('GET', key))),
  async '/poll'() { for (const _ of keys) await send('GET', 'ready').then(() => sleep(100)); },
  async '/render'() { for (let round = 0; round < 300; round++) await nextTurn(renderers[0].render()); },
  async '/mixed'() { for (let round = 0; round < 300; round++) await renderers[round % 3].renderLater(); },
};
const log = new PassThrough();
log.pipe(new PassThrough()).pipe(new PassThrough()).pipe(process.stdout);
exports.serve = async (plugin) => {
  const server = createServer(async (request, response) => {
    await routes[request.url](plugin).catch((error) => {
      console.log(JSON.stringify({ stack: error.stack }));
      response.statusCode = 500;
    });
    response.end();
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return server;
};
`;

const renderer = `exports.render = () => { for (const end = performance.now() + 0.8; performance.now() < end; ); };
exports.renderLater = () => new Promise((resolve) => setImmediate(() => resolve(exports.render())));
`;

const main = `import { serve } from 'frame';
const server = await serve({ decorate: (item) => item.author.name });
for (const path of ['/together', '/cart', '/poll', '/render', '/mixed', '/search', '/hook'])
  await (await fetch('http://127.0.0.1:' + server.address().port + path)).text();
server.close();
`;

const traceOfServer = (...options: string[]) =>
  traceOfRun({
    files: {
      'main.mjs': main,
      'node_modules/frame/index.js': framework,
      ...Object.fromEntries(['templates', 'styles', 'markup'].map((name) => [`node_modules/${name}/index.js`, renderer])),
    },
    args: ['--level=full', ...options, 'main.mjs'],
    prepare: async () => ({ PORT: String(await startFakeRedis()) }),
  });

function rowsOf(trace, toggled = []) {
  return layoutActivities(new TraceIndex(trace), { numbering: '', isPartial: false, damage: null }, { ...newViewOptions, toggled }).rows;
}

it('the bar of a request shows where a package has computed for it', async () => {
  const index = new TraceIndex(await traceOfServer());
  const layout = layoutActivities(index, { numbering: '', isPartial: false, damage: null }, newViewOptions);
  const runningShareOf = (route: string) => {
    const row = layout.rows.findIndex(({ label }) => label === route);
    const { fromNs, toNs } = layout.rows[row].caption.bar;
    const { strips } = layoutTile(index, layout, { firstRow: row, endRow: row + 1, fromNs, toNs, nsPerPixel: (toNs - fromNs) / 1000 });
    return strips.busy.reduce((sum, busy, at) => sum + (busy / 255) * (strips.to[at] - strips.from[at]), 0) / (toNs - fromNs);
  };
  expect(runningShareOf('GET /render')).toBeGreaterThan(0.8);
  expect(runningShareOf('GET /poll')).toBeLessThan(0.1);
});

it('equal commands share a row of the request, also with others between them', async () => {
  const trace = await traceOfServer();
  const commandsOf = (route: string) =>
    rowsOf(trace, [rowsOf(trace).find(({ label }) => label === route).key])
      .filter(({ where }) => where === 'Redis')
      .map(({ label, caption }) => [label, caption.text.startsWith('one after another')]);
  expect(commandsOf('GET /cart')).toEqual([
    ['12 × GET', true],
    ['3 × SET', false],
  ]);
  expect(commandsOf('GET /together')).toEqual([['12 × GET', false]]);
});

it('equal commands share a line of a flow in the terminal', async () => {
  const trace = await traceOfServer();
  const lines = flowsOf(trace).flatMap((span) => flowTree(trace, span, { colors: noColors, width: 120, showPath: String }));
  expect(lines.filter((line) => line.includes(' SET '))).toEqual([expect.stringMatching(/└ 3 × SET +Redis /)]);
});

it('a request says that commands can be missing once the tracer has begun to sample them', async () => {
  const whole = await traceOfServer();
  const [first, last] = ['GET /cart', 'GET /search'].map((route) => rowsOf(whole).find(({ label }) => label === route).item.index);
  const omission = { kind: 'commandsOmitted', task: 0, source: 0, timeNs: whole.spans.startNs.at(last) };
  const sampled = { ...whole, observations: [...whole.observations, omission] };
  expect([describeUnowned(sampled, first), describeUnowned(sampled, last)]).toEqual(['', expect.stringContaining('only samples')]);
});

it('a series of commands in a package is information, but not if they overlap or poll', async () => {
  const findings = collectFindings(await traceOfServer()).filter(({ rule }) => rule === 'sequential-awaits');
  expect(findings.map(({ severity, message }) => [severity, translateText(message)])).toEqual([
    ['information', expect.stringMatching(/^GET \/cart sends Redis GET 12 times, one after another/)],
  ]);
});

it('a command that takes most of a request is information, although no code of the user waits for it', async () => {
  const findings = collectFindings(await traceOfServer()).filter(({ name }) => name === 'GET /search');
  expect(findings.map(({ rule, message }) => [rule, translateText(message)])).toEqual([
    ['slow-await', expect.stringMatching(/^GET \/search took \d+ ms, probably because Redis KEYS took \d+ ms/)],
  ]);
});

it('a failed request without a known error leads to the line in the stack trace that it has printed', async () => {
  const { location, suggestion } = collectFindings(await traceOfServer()).find(({ rule }) => rule === 'request-failed');
  expect([location.line, translateText(suggestion)]).toEqual([2, expect.stringContaining('a stack trace through main.mjs:2')]);
});

it('the streams of a logger, which never end, are no pipeline of the run', async () => {
  expect(longestPipelineOf(await traceOfServer(), 0)).toBeNull();
});

it('the critical path names the package of code that it knows only by its thread', async () => {
  const builder = `${renderer}let rounds = 500;
const next = () => exports.renderLater().then(() => rounds-- > 0 && void next());
next();`;
  const trace = await traceOfRun({
    files: { 'node_modules/builder/index.js': builder, 'build.cjs': "require('builder');" },
    args: ['build.cjs'],
  });
  expect(createCheckReport(trace, null).headline).toContain('went into running the package builder in build.cjs');
});

it.each([[[]], [['--profile']]])('short callbacks without a line are named after their packages, with the options %j', async (options) => {
  const rows = rowsOf(await traceOfServer(...options));
  const captionOf = (route: string) => rows.find(({ label }) => label === route).caption.text;
  expect(captionOf('GET /render')).toMatch(/^the package frame ran/);
  expect(captionOf('GET /mixed')).toMatch(/^packages such as (templates|styles|markup) and (templates|styles|markup) ran/);
});
