// A list is read as it was meant, or refused with the line and the cause.

import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { readList } from '../src/input/list.ts';
import { type InputOptions, openInput } from '../src/input/open.ts';
import type { Entry, Input } from '../src/urls.ts';
import { serve, startCommand, temporaryFile } from './support/runs.ts';

const [a, b] = ['https://x.test/a', 'https://x.test/b?n=2'];
const accented = 'https://x.test/é€';

async function entriesOf({ ranges }: Input): Promise<Entry[]> {
  const entries = [];
  for await (const range of ranges) entries.push(...range);
  return entries;
}
const urlsOf = async (input: Input) => (await entriesOf(input)).map(({ url }) => url);
const openText = (content: string | Buffer, options?: InputOptions, extension = '.txt') =>
  openInput(temporaryFile(extension, content), options);
const fill = (pattern: string, content: string, options?: InputOptions) => openInput([pattern, temporaryFile('.csv', content)], options);

const readable: Record<string, [content: string | Buffer, urls?: string[], extension?: string]> = {
  'comments and empty lines': [`# list\n\n${a} # first\n// old\n${b}`],
  'line ends of an old Mac': [`${a}\r\r${b}\r`],
  'tabs without a header': [`${a}\tAnn\n${b}\t7\n`],
  'commas and further columns': [`url,name\r\n${a},Ann\r\n${b},"Doe,\r\nBob"\r\n`],
  'semicolons and decimal commas': [`url;price\n${a};1,5\n${b};2,5\n`],
  'a repeated header': [`url,name\n${a},Ann\nurl,name\n${b},Bob\n`],
  'the fence of a code block': [`\`\`\`csv\nurl,name\n${a},Ann\n${b},Bob\n\`\`\`\n`],
  'tabs around its URLs': [`\t${a}\n${b}\t\n`],
  'a title as wide as the header': [`Report;2024\n\nid;page\n1;${a}\n2;${b}\n`],
  'pipes and spaces': [`id | link\n1 | ${a}\n2 | ${b}\n`],
  'a title and empty rows': [`Links of March,,\n,,\nid,page,name\n1,${a},Ann\n,,\n#2,${b},Bob\n`],
  'a declared separator': [`sep=~\nurl~name\n${a}~Ann\n${b}~Bob\n`],
  'empty further columns': [`${a},,\n${b},,\n`],
  'no header in a .csv file': [`${a},Ann\n${b},Bob\n`, [a, b], '.csv'],
  'the type line of PowerShell': [`#TYPE Object\r\n"Url"\r\n"${a}"\r\n"${b}"\r\n`],
  'commas in some URLs': [`${a}\n${b},3\n`, [a, `${b},3`]],
  'commas in the URLs of one column': [`url\n${b},3\n"${b},4"\n`, [`${b},3`, `${b},4`], '.csv'],
  'a mistyped first URL': [`x.test/a\n${b}\n`, ['x.test/a', b]],
  'a quoted # and a rule': [`name,url\n---,---\n"# of users",${a}\nb,${b}\n`],
  'a JSON array': [JSON.stringify([a, b], null, 2)],
  'JSON objects': [JSON.stringify([{ id: 1, href: a }, { href: b }])],
  'JSON Lines': [`{"url":"${a}"}\n\n{"n":[1],"url":"${b}"}`],
  gzip: [gzipSync(`${a}\n${b}\n`)],
  'UTF-8 with a byte order mark': [`\ufeff${accented}\n`, [accented]],
};

for (const [what, [content, urls = [a, b], extension = '.txt']] of Object.entries(readable)) {
  test(`a list with ${what} is read, also byte by byte`, async () => {
    assert.deepEqual(await urlsOf(await openText(content, {}, extension)), urls);
    const bytes = Readable.from(Array.from(Buffer.from(content), (byte) => Buffer.of(byte)));
    assert.deepEqual(await urlsOf(await readList(`list${extension}`, bytes, undefined, {})), urls);
  });
}

const many = `${a}\n`.repeat(9000);
const refused: Record<string, [content: string | Buffer, message: RegExp]> = {
  'a tab far down': [`${many}${a}\t7\n`, /line 9001: text follows the URL/],
  'a remark after a URL': [`${a}\n${b}\n${a}  second item\n`, /line 3: text follows the URL/],
  'two URLs on a line': [`${a}\n${a},${b}\n`, /line 2: found several URLs/],
  'a comma in every URL': [`${b},Ann\n${b},Bob\n`, /line 1: "," can separate columns .* --separator/],
  'a comma in most URLs': [`${a}\n${a},Ann\n${a},Bob\n`, /line 2: "," can separate columns/],
  'a comma at the end of one URL': [`${a}\n${a},\n${b}\n`, /line 2: "," can separate columns/],
  'a column that the header lacks': [`url\n${a},Ann\n${a},Bob\n`, /line 2: "," can separate columns/],
  'a space in every URL': [`${a} Ann\n${b} Bob\n`, /line 1: " " can separate columns/],
  'two columns of URLs': [`page,image\n${a},${b}\n`, /line 2: the columns "page" and "image" have URLs. Choose one with --column/],
  'a second column of URLs far down': [`page,image\n${`${a},\n`.repeat(9000)},${b}\n`, /line 9002: the columns "page" and "image"/],
  'a second field of URLs far down': [`${`{"url":"${a}"}\n`.repeat(9000)}{"href":"${b}"}\n`, /line 9001: the columns "url" and "href"/],
  'too many cells': [`url,name\n${a},Ann\n${b},3,Bob\n`, /line 3: expected 2 cells, found 3/],
  'an open quote': [`url,name\n${a},"Ann\n${b},Bob\n`, /line 2: a quote is not closed/],
  'a last row that is cut off': [`url,name\n${a},Ann\n${a},Bob\nhttps://x.te`, /line 4: .* cut off/],
  'a JSON array that is cut off': [`["${a}", "${b}`, /line 2: .* cut off/],
  'several JSON arrays': [`["${a}"]\n["${b}"]\n`, /text follows the JSON array/],
  'a broken line of JSON': [`{"url":"${a}"}\n{"url":\n`, /line 2: this is not valid JSON/],
  'methods that were not asked for': [`{"url":"${a}","method":"DELETE"}\n`, /line 1: the method is DELETE. Use --requests/],
  'gzip that is cut off': [gzipSync(many).subarray(0, 50), /gzip data is cut off/],
  'two encodings': [Buffer.concat([Buffer.from(`${a}é\n${many}`), Buffer.from(`${a}é\n`, 'latin1')]), /not UTF-8 text.*--encoding/],
  'UTF-16': [Buffer.from(`${a}\n`, 'utf16le'), /not UTF-8 text.*--encoding/],
  'a character that is cut off': [Buffer.from(`${a}é`).subarray(0, -1), /not UTF-8 text/],
  'the content of a workbook': ['PK\x03\x04\x14\x00', /Save the list as CSV/],
  'a comment that can be a row': [`name,url\nb,${b}\n# of users,${a}\n`, /line 3: this can be a comment or a row/],
  'a stray quote': [`n\turl\n"big\t${a}\nb\t${b}\n5"\t${a}\n`, /line 2: a quote joins lines/],
  'a URL in its title': [`Source:,${a}\n\nname,url\nb,${b}\n`, /line 3: this looks like the header/],
  'nested URLs': [JSON.stringify({ self: a, items: [{ url: b }] }), /line 1: nested values have URLs/],
  'a shortened URL': [`${a}\n${b}...\n`, /line 2: .* cut off/],
  'an invisible character': [`${a}\u200b\n`, /line 1: .* invisible/],
  'only IDs': ['17\n42\n', /line 1: .* add a pattern/],
  nothing: ['\n', /the list is empty/],
};

for (const [what, [content, message]] of Object.entries(refused)) {
  test(`a list with ${what} is refused when it is opened`, () => assert.rejects(openText(content), message));
}

test('options decide what the content leaves open', async () => {
  assert.deepEqual(await urlsOf(await openText(`page,image\n${a},${b}\n`, { column: 'Image' })), [b]);
  assert.deepEqual(await urlsOf(await openText(`${b},3\n`, { separator: 'none' })), [`${b},3`]);
  assert.deepEqual(await urlsOf(await openText(`${b} 3\n`, { separator: 'space' })), [b]);
  assert.deepEqual(await urlsOf(await openText(Buffer.from(`${a}\xe4`, 'latin1'), { encoding: 'windows-1251' })), [`${a}д`]);
  assert.deepEqual(await urlsOf(await openText(Buffer.from(`\ufeff${accented}\r\n`, 'utf16le'), { encoding: 'utf-16le' })), [accented]);
  const fromExcel = Buffer.from('https://x.test/\xe9\x80\n', 'latin1');
  assert.deepEqual(await urlsOf(await openText(fromExcel, { encoding: 'windows-1252' })), [accented]);
});

test('entries keep their lines and their other columns', async () => {
  const entries = await entriesOf(await openText(`id,url,note\n1,${a},"two\nlines"\n\n2,${b},\n`, { keepColumns: true }));
  assert.partialDeepStrictEqual(entries, [
    { line: 2, columns: { id: '1', note: 'two\nlines' } },
    { line: 5, columns: { id: '2', note: '' } },
  ]);
});

test('duplicates are counted, and can be dropped', async () => {
  assert.match((await openText(`${many}${b}\n`)).description, /9,001 URLs, 8,999 duplicates kept/);
  const entries = await entriesOf(await openText(`${many}${b}\n`, { unique: true }));
  assert.deepEqual(
    entries.map(({ line }) => line),
    [1, 9001],
  );
});

test('a duplicate is found after a long sorted start', async () => {
  const content = `${Array.from({ length: 2500 }, (_, index) => `${a}/${index}\n`).join('')}${a}/7\n${a}/2499\n${b}\n`;
  assert.match((await openText(content)).description, /2,503 URLs, 2 duplicates kept/);
  assert.deepEqual((await urlsOf(await openText(content, { unique: true }))).slice(2499), [`${a}/2499`, b]);
});

test('a pattern has ranges, steps and lists', async () => {
  assert.deepEqual(await urlsOf(await openInput('HTTP://a/{09..10}')), ['HTTP://a/09', 'HTTP://a/10']);
  assert.deepEqual(
    await urlsOf(await openInput('http://[::1]/{x,y}?o={0..150..100}')),
    ['x?o=0', 'x?o=100', 'y?o=0', 'y?o=100'].map((end) => `http://[::1]/${end}`),
  );
  assert.deepEqual(await urlsOf(await openInput('http://a/{9007199254740993..9007199254740993}')), ['http://a/9007199254740993']);
});

test('an unknown pattern is an error', async () => {
  for (const end of ['[1-3]', '{a..z}', '{3..1}', '{1..3..0}', '{1..3', '{}'])
    await assert.rejects(openInput(`http://a/${end}`), /Unknown pattern/);
  await assert.rejects(openInput('http://a/{id}'), /name a file/);
});

test('a pattern takes encoded columns', async () => {
  assert.deepEqual(await urlsOf(await fill('http://a/{id}?q={Full name}', 'Users\nID;full name\n7/8;Doe, J&é\n')), [
    'http://a/7%2F8?q=Doe%2C%20J%26%C3%A9',
  ]);
  assert.deepEqual(await urlsOf(await fill('http://a/{id}/{x,y}', '17\n')), ['http://a/17/x', 'http://a/17/y']);
  assert.deepEqual(await urlsOf(await fill('http://a/{2}', 'x,p\ny,q\n')), ['http://a/p', 'http://a/q']);
  for (const json of ['[{"id":9007199254740993}]', '{"id":9007199254740993}', '[9007199254740993]']) {
    assert.deepEqual(await urlsOf(await fill('http://a/{id}', json)), ['http://a/9007199254740993']);
  }
});

test('a JSON number is requested as it is written', async () => {
  for (const number of ['1.10', '2.00', '0.0000001', '1234567890.1234567891', '1e3', '1.5E-3', '-0']) {
    for (const json of [`[{"id":${number}}]`, `{"id":${number}}\n`]) {
      assert.deepEqual(await urlsOf(await fill('http://a/{id}', json)), [`http://a/${number}`]);
    }
  }
});

test('the JSON number 1.0 is treated like 1.0 in a table, and never as 1', async () => {
  const lines = (...ids: string[]) => ids.map((id) => `{"id":${id}}`);
  for (const toJson of [(rows: string[]) => `[${rows}]`, (rows: string[]) => `${rows.join('\n')}\n`]) {
    await assert.rejects(fill('http://a/{id}', toJson(lines('1.0'))), /"1.0" looks like a whole number/);
    assert.deepEqual(await urlsOf(await fill('http://a/{id}', toJson(lines('1.0')), { asIs: true })), ['http://a/1.0']);
    assert.deepEqual(await urlsOf(await fill('http://a/{id}', toJson(lines('1.0', '1.1')))), ['http://a/1.0', 'http://a/1.1']);
  }
});

test('a header above text is refused, or else shown as the first value', async () => {
  for (const content of ['username\nann\n', 'customerId\nann\n', 'Member\na\nb\nc\nd\n', 'stock\nA\nB\nC\nD\n', 'ref\na1\nb2\nc3\nd4\n']) {
    await assert.rejects(fill('http://a/{1}', content), /line 1: this can be a header or a row/);
  }
  assert.equal((await fill('http://a/{1}', 'id\npt\n', { asIs: true })).total, 2);
  assert.equal((await fill('http://a/{1}', 'react\nleft-pad\nis-odd\n')).total, 3);
  assert.equal((await fill('http://a/{1}', 'Madrid\nNew York\nTurkey\n')).total, 3);
  assert.match((await fill('http://a/{1}', 'member\nann\nbob\n')).description, /no header \(so "member" is requested too\)/);
});

test('a value that would request another resource is refused', async () => {
  await assert.rejects(fill('http://a/{id}', 'user\n17\n'), /line 1: expected a header with id/);
  await assert.rejects(fill('http://a/{id}', 'id,name\n1,Ann\n,Bob\n'), /line 3: \{id\} is empty/);
  await assert.rejects(fill('http://a/{id}', 'id\n..\n'), /line 2: \{id\} is "\.\."/);
  await assert.rejects(fill('http://a/{id}', 'id\n1.23E+15\n'), /line 2: .* rounded/);
});

test('a table of values that can be read in two ways is refused', async () => {
  const cases: [column: string, content: string, message: RegExp][] = [
    ['id', 'id\n#1001\n1003\n', /line 2: .* comment or a row/],
    ['1', '1,a\n2\n3,c\n', /line 1: "," can separate/],
    ['1', '1,a;b\n2,c;d\n', /line 1: ";" can separate/],
    ['1', '1,2,3\n', /line 1: .* one row or a list/],
    ['id', `id\n${'123456789\n'.repeat(8000)}2,b\n`, /line 8002: "," can separate/],
    ['id', 'name,id,age\na,1,30\n2,40\n', /line 3: expected 3 cells, found 2/],
    ['1', 'A100\n200\n300\n', /line 1: this can be a header or a row/],
    ['id', 'order,id\n#1001,7\n# 1002,8\n', /line 3: this can be a comment or a row/],
    ['id', 'id,name\n1,a\n\norder,sum\n900,7\n', /line 4: .* another table/],
    ['id', 'id,age\n1,30\nage,id\n40,2\n', /line 3: .* another table/],
    ['id', '[{"id":{"$oid":"ab"}}]', /line 1: .* nested JSON/],
    ['id', 'sku2\nA1\nB2\n', /line 1: expected a header/],
    ['id', '2024-01-05\nuser\n10\n', /line 1: expected a header/],
  ];
  for (const value of ['#N/A', '1e+15', 'null', '101.0', '1 # Ann']) cases.push(['id', `n,id\na,${value}\n`, /line 2: .* --as-is/]);
  for (const [column, content, message] of cases) await assert.rejects(fill(`http://a/{${column}}`, content), message);
  assert.deepEqual(await urlsOf(await fill('http://a/{id}', 'id\n#1\nnull\n', { asIs: true })), ['http://a/%231', 'http://a/null']);
  assert.deepEqual(await urlsOf(await fill('http://a/{id}', ' id\n----\n  1\n"2,3"\n(2 rows)\n')), ['http://a/1', 'http://a/2%2C3']);
});

test('ordinary values are not taken for mistakes', async () => {
  const idsOf = async (content: string) => (await urlsOf(await fill('https://x.test/{id}', content))).map((url) => url.slice(15));
  assert.deepEqual(await idsOf('Name,ID,Country\nBudi,2,ID\n\nAna,3,BR\n'), ['2', '3']);
  assert.deepEqual(await idsOf('id\n1.0\n1.10\n2.0.1\n'), ['1.0', '1.10', '2.0.1']);
  const records = [a, b].map((url) => `${JSON.stringify({ url, owner: { avatar: accented } })}\n`).join('');
  assert.deepEqual(await urlsOf(await openText(records)), [a, b]);
  assert.deepEqual(await urlsOf(await openText(`url\tnotes\n${a}\t"one\ttwo\nthree"\n`)), [a]);
});

test('what is unusual is named with its first line', async () => {
  const { description } = await openText(`- ${a}\n${a}\n${b},3\n${b}`);
  assert.match(description, /as one URL: 1 \(first in line 3\).* cut off: 1 \(first in line 4\).* 1 without .* \(first in line 1\)/);
});

test('a body takes columns, escaped for its format', async () => {
  const bodyOf = async (body: string) =>
    (await entriesOf(await fill('http://a/{id}', 'id,name\n1,"A&""B"\n', { method: 'put', body })))[0].body;
  assert.equal(await bodyOf('{"id":{id},"name":"{name}"}'), '{"id":1,"name":"A&\\"B"}');
  assert.equal(await bodyOf('name={name}'), 'name=A%26%22B');
  assert.equal(await bodyOf('<a>{name}</a>'), '<a>A&#38;&#34;B</a>');
  await assert.rejects(fill('http://a/{id}', 'id;n\n1;1,5\n', { method: 'put', body: '[{n}]' }), /line 2: .* not a JSON value/);
  assert.equal(await bodyOf('{name}'), 'A&"B');
});

test('a list and a generator can describe whole requests', async () => {
  const request = JSON.stringify({ url: a, method: 'post', body: { id: 1 }, headers: { 'X-Id': '1' } });
  const expected = [{ url: a, method: 'POST', body: '{"id":1}', headers: { 'x-id': '1' } }];
  assert.partialDeepStrictEqual(await entriesOf(await openText(request, { requests: true })), expected);
  assert.partialDeepStrictEqual(
    await entriesOf(await openText(`export default async function* () { yield ${request}; }`, {}, '.mjs')),
    expected,
  );
});

test('the first line of output says how the file was read', async () => {
  const file = temporaryFile('.gz', gzipSync(`id;url\n1;${(await serve()).url}\n2;unknown\n# end\n`));
  const { stderr } = await startCommand('fetch', file, '--out', temporaryFile('.db')).exited;
  const how = 'a table (separator: semicolon), header in line 1, URLs in column "url", skipped comments: 1 (first in line 4), UTF-8, gzip';
  assert.equal(stderr.split('\n')[0], `Read ${file} as ${how}: 2 URLs, 1 without https:// or http:// (first in line 3).`);
});

test('what was checked is fetched, even if the file changes', async () => {
  const file = temporaryFile('.txt', `${a}\n${b}\n`);
  const input = await openInput(file);
  writeFileSync(file, 'https://x.test/other\n');
  assert.deepEqual(await urlsOf(input), [a, b]);
});

test('a run in which no URL is valid fails', async () => {
  const generator = temporaryFile('.mjs', 'export default () => ["x.test/a"];');
  const { code, stderr } = await startCommand('fetch', generator, '--out', temporaryFile('.db')).exited;
  assert.match(stderr, /no valid URL/);
  assert.equal(code, 1);
});
