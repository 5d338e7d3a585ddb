// A job for an API: columns in the body or a header, and chosen fields in the export.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { text } from 'node:stream/consumers';
import { test } from 'node:test';
import { pickFields } from '../src/export/fields.ts';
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
  await startCommand('export', out, csv, '--each=items', '--field=sent.id', '--field=who', '--field=none').exited;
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
