// Reports name calls by their inputs in a trace with values.

import { expect, it } from 'vitest';
import { collectFindings, findingsWithoutInputs } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { lazily } from '../support/inTurn.ts';
import { recordSource } from '../support/record.ts';
import { runCliHere } from '../support/runCliHere.ts';

const id = 'ab'.repeat(16);
const source = `import { createServer, get } from 'node:http';
async function greet(city) {}
const server = createServer((_, response) => greet('Lima').then(() => response.end())).listen(0, '127.0.0.1', () => {
  const headers = { traceparent: '00-${id}-${id.slice(16)}-01' };
  get({ host: '127.0.0.1', port: server.address().port, headers, agent: false }, (response) => server.close(void response.resume()));
});
async function visit(city) { await new Promise(() => {}); }
void Promise.all([visit('Oslo'), visit('Lima')]);`;

const recorded = lazily(() => recordSource('app.mjs', source, ['--variables']));

it('a finding about several calls lists them, and keeps its id', async () => {
  const { trace } = loadTrace((await recorded()).trace);
  const [named, plain] = [collectFindings(trace), findingsWithoutInputs(trace)].map(
    (all) => all.find(({ rule }) => rule === 'never-settled')!,
  );
  expect(translateText(named.message)).toBe(`${translateText(plain.message)} This involves visit('Oslo'), visit('Lima').`);
  expect(named.id).toBe(plain.id);
});

it.each(['closed', 'closed. '])('ends the text %j of an error once, before it lists the calls', async (text) => {
  const failing = `async function visit(city) { await null; throw new Error('${text}'); }\nvisit('Oslo');`;
  const { trace } = loadTrace((await recordSource('app.mjs', failing, ['--variables'])).trace);
  expect(translateText(collectFindings(trace)[0].message)).toMatch(/closed\. +This involves visit\('Oslo'\)\.$/);
});

it('find names the first call of a request', async () => {
  const { cwd, trace } = await recorded();
  expect((await runCliHere(cwd, 'find', id, trace)).stdout).toContain("greet('Lima')");
});
