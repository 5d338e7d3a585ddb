// A job for an API: columns in the body or a header, and chosen fields in the export.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { pickFields, selectRows } from '../src/export/fields.ts';
import { fetchAll } from '../src/fetchAll.ts';
import { openInput } from '../src/input/open.ts';
import type { Result } from '../src/outcomes.ts';
import { serve, startCommand, temporaryFile, trusted } from './support/runs.ts';

test('rows are posted to one URL, the summary counts the 429s, and the export has the chosen fields', async () => {
  const origin = await serve(async (request, response) => {
    if (origin.requests === 1) response.writeHead(429, { 'retry-after': '0.01' });
    response.end(JSON.stringify({ items: [{ sent: JSON.parse(await text(request)), who: request.headers['x-who'] }] }));
  });
  const [list, out, csv] = [temporaryFile('.csv', 'id,name\n7,Ana\n'), temporaryFile('.db'), temporaryFile('.csv')];
  const request = ['--method=POST', '--body={"id":{id}}', '--header=X-Who: {name} {other}'];
  const { stderr } = await startCommand('fetch', origin.url, list, '--out', out, ...request).exited;
  assert.match(stderr, /sent 2 requests .* A rate limit refused 1 of them/);
  const exported = await startCommand('export', out, csv, '--each=items', '--field=sent.id', '--field=who', '--field=none').exited;
  assert.deepEqual(exported.stderr.match(/No row has the field \S+/g), ['No row has the field "none".']);
  assert.match(readFileSync(csv, 'utf8'), /"fields.sent.id","fields.who","fields.none",.*\r\n.*,"7","Ana \{other\}",,"",\r\n$/);
});

test('a run whose rows differ only in a header resumes, but not with other rows', async () => {
  const [{ url }, out] = [await serve(), temporaryFile('.db')];
  const open = (list: string) => openInput([url, temporaryFile('.csv', list)], { headers: { 'x-id': '{id}' } });
  const run = async (list: string) => (await fetchAll(await open(list), { out, ca: trusted.cert })).requests;
  assert.deepEqual([await run('id\n1\n2\n'), await run('id\n1\n2\n3\n')], [2, 1]);
  await assert.rejects(run('id\n4\n5\n'), /another URL or request/);
  await assert.rejects(open('name,age\nAna,3\n'), /expected a header with id/);
  await assert.rejects(openInput([url, temporaryFile('.csv', 'id\n1\n')]), /uses nothing of/);
});

test('choosing fields rounds no ID, and hides no failure or unexpected body', () => {
  const result = (body: string, outcome = 'ok') => ({ outcome, body: Buffer.from(body) }) as Result;
  const batch = [result('[{"id":12345678901234567891},{}]'), result('[{"id":1}]', 'clientError'), result('<p>'), result('{}')];
  const [rows] = pickFields([batch], { each: '.', fields: ['id'] });
  const found = rows.map(({ fields, body }) => fields ?? String(body));
  assert.deepEqual(found, [{ id: '12345678901234567891' }, { id: null }, '[{"id":1}]', '<p>', '{}']);
});

const answerOf = (line: number, json: unknown, more = {}) =>
  ({ line, outcome: 'ok', body: Buffer.from(JSON.stringify(json)), ...more }) as Result;

test('a path can name keys with dots, and a backslash decides between two readings', () => {
  const item = { '@odata.id': 1, a: { b: 2 }, 'a.b': 3, 'a.c': { 'd.e': 4 } };
  const [[row]] = pickFields([[answerOf(1, { 'x.y': [item] })]], { each: 'x.y', fields: ['@odata.id', 'a.b', 'a\\.b', 'a.c.d.e'] });
  assert.deepEqual(Object.values(row.fields!), [1, 2, 3, 4]);
});

test('an export warns of absent fields and of URLs without rows, but not of null, a rare field or an empty last page', () => {
  const page = { number: 2, url: 'next' };
  const batches = [
    [answerOf(1, [{ empty: null, rare: 1 }, {}], { next: page }), answerOf(2, [], { next: page }), answerOf(3, [])],
    [answerOf(1, [], { page }), answerOf(2, [], { page }), answerOf(4, {}), answerOf(5, {}, { outcome: 'clientError' })],
  ];
  const rows = selectRows(() => batches, { each: '.', fields: ['empty', 'rare', 'typo'] });
  // A table reads its rows twice.
  assert.deepEqual([...rows], [...rows]);
  assert.deepEqual(rows.warnings(), [
    'No row has the field "typo". Check its path.',
    'URLs that gave no row, because their array is empty: 2. The first is from line 2 of the input.',
    'Answers that keep their body, because they have no array ".": 1. The first is from line 4 of the input.',
  ]);
});

test('the summary and the export count redirected POSTs, but no GETs', async () => {
  const origin = await serve(({ url }, response) => response.writeHead(Number(url!.slice(1)) || 200, { location: '/login' }).end());
  const requests = ['200,POST', '303,POST', '307,POST', '303,GET'].map((row) => `${origin.url}/${row}\n`);
  const list = temporaryFile('.csv', `url,method\n${requests.join('')}`);
  const out = temporaryFile('.db');
  const fetched = await startCommand('fetch', list, '--requests', '--out', out).exited;
  assert.match(fetched.stderr, /that were redirected: 2\./);
  const exported = await startCommand('export', out).exited;
  assert.match(exported.stderr, /^POST requests that were redirected .*: 2\. The first is from line 3 /m);
});
