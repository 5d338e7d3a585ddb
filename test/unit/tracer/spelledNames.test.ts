// A text of a message is recorded only if the program's source spells it.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { serialize } from 'node:v8';
import * as fc from 'fast-check';
import { afterAll, expect, it } from 'vitest';
import { MessageNames, type NameRecorder } from '../../../src/tracer/features/messages/names/messageNames.ts';
import { nameWrite } from '../../../src/tracer/features/messages/names/nameWrite.ts';
import { ProgramSource } from '../../../src/tracer/features/messages/names/programSource.ts';
import { readPublication } from '../../../src/tracer/features/messages/names/publicationNames.ts';
import { SourceWords } from '../../../src/tracer/features/messages/names/sourceWords.ts';
import { nameInValue } from '../../../src/tracer/features/messages/names/valueNames.ts';
import type { Stream } from '../../../src/tracer/features/messages/stream.ts';

const files = {
  'app.js': `// Log in as commented.
    /* Or as
       explained. */
    send('VOTE', { type: 'append ack' }, Kind.Prepare, "eleição", 'a\\nPING', \`PRE-VOTE \${term}\`, '{\\"op\\":\\"kv.put\\"}');
    reply(\`\${type}Reply\`, type + '_ok', \`raft:\${type}\`, \`AUTH \${password}\`, 4711, word === 'elect');
    const password = env.PASSWORD ?? 'hunter', GET_LOCK = 'get-lock', users = new Map([['ann', 'letmein']]);
    if (password === 'changeme' || process.env.PW !== 'guessed') socket.write('all-done\\n');
    for (const sent of [port.send('Zq7hunter2'), port.send('open sesame'), port.send('correcthorsebattery')]) await sent;
    switch (kind) { case 'Commit': }`,
  'node_modules/library.js': "send('heartbeat');",
  'config.json': '{ "password": "configured" }',
};
const folder = mkdtempSync(join(tmpdir(), 'spelled-'));
mkdirSync(join(folder, 'node_modules'));
for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
afterAll(() => rmSync(folder, { recursive: true }));

function load(): ProgramSource {
  const source = new ProgramSource('');
  for (const name of ['deleted.js', ...Object.keys(files)]) source.addModule(join(folder, name));
  return source;
}

it('the source spells its words and literals, also with a prefix or a suffix that it adds', () => {
  const texts = 'VOTE,append ack,Prepare,eleição,PING,PRE-VOTE,kv.put,heartbeat,VOTEReply,VOTE_ok,raft:VOTE'.split(',');
  expect(texts.filter((text) => !load().spells(text))).toEqual([]);
});

it('it spells no comment, JSON module, number, part of a word, or new combination of words', () => {
  const texts = 'commented,explained,configured,4711,Prep,vote,ack append,send-reply,AUTH heartbeat,secretReply'.split(',');
  expect(texts.filter((text) => load().spells(text))).toEqual([]);
});

it('a text that is there needs one search, and new data soon needs none', () => {
  let searches = 0;
  const source = new ProgramSource('', (read) => {
    searches++;
    read();
  });
  source.addModule(join(folder, 'node_modules/large.js'), Buffer.from(Array.from({ length: 60_000 }, (_, at) => `'word${at}';`).join('')));
  expect([source.spells('word59999'), source.spells('word59999'), searches]).toEqual([true, true, 1]);
  for (let at = 0; at < 1000; at++) source.spells(`late${at}`);
  expect([source.spells('word0'), source.spells('word30000'), searches]).toEqual([true, true, 19]);
  source.addModule('data:text/javascript,send(%22late7%22)');
  expect([source.spells('late7'), searches]).toEqual([true, 20]);
});

it("a large file of the user is indexed while it is loaded, and a large package isn't", () => {
  const reads: string[] = [];
  for (const name of ['bundle.js', 'node_modules/bundle.js'])
    new ProgramSource('', () => reads.push(name)).addModule(join(folder, name), ' '.repeat(3e6));
  expect(reads).toEqual(['bundle.js']);
});

it('a search and an index in parts find what the whole index has', async () => {
  const pieces = ['a', 'b', 'ab', 'n', '1', '-', ' ', '.', "'", '`', '${', '}', '\n', '\n//', '\n /*', '*/', '\\n', '\\\\', '\\x61', ';'];
  const sources = fc.array(fc.constantFrom(...pieces), { maxLength: 40, size: 'max' }).map((all) => all.join(''));
  const law = fc.property(sources, fc.nat(40), (source, cut) => {
    for (const text of ['a', 'ab', 'na', 'a1', 'a-b', 'a b', 'a.', 'x61']) {
      const [whole, searched, inParts] = [new SourceWords(), new SourceWords(), new SourceWords()];
      whole.add(source);
      const next = searched.addPart(source, 0, cut);
      inParts.addPart(source, inParts.addPart(source, 0, cut), source.length);
      const found = [searched.has(text) || searched.addIfSpelled(text, source, next), new SourceWords().addIfSpelled(text, source, 0)];
      expect([...found, inParts.has(text)]).toEqual(Array(3).fill(whole.has(text)));
    }
  });
  await fc.assert(law, { numRuns: 300 });
});

type Send = (names: MessageNames) => unknown;

function write(names: MessageNames, ...chunks: readonly (string | Buffer)[]): void {
  const stream = { namedUntil: 0, identity: null, handle: {} } as Stream;
  for (const chunk of chunks) nameWrite(names, stream, chunk, false, stream.namedUntil, Buffer.byteLength(chunk));
}

const sized = (start: readonly number[], body: string | Buffer) => Buffer.from([...start, body.length, ...Buffer.from(body)]);

/** Each way in which a text can get from a message into a trace. */
function sendsOf(text: string): readonly Send[] {
  const upgrade = 'GET / HTTP/1.1\r\nUpgrade: websocket\r\n\r\n';
  const values = [{ type: text }, { command: `AUTH ${text}` }, { data: text }, { [text]: 5 }, [text, {}]];
  return [
    ...values.flatMap((value): Send[] => [
      (names) => nameInValue(value, names),
      (names) => write(names, `${JSON.stringify(value)}\n`),
      (names) => write(names, sized([0, 0, 0], serialize(value))),
      (names) => write(names, `POST / HTTP/1.1\r\n\r\n${JSON.stringify(value)}`),
      (names) => write(names, upgrade, sized([0x81], JSON.stringify(value))),
      (names) => readPublication('room', JSON.stringify(value), names).name,
    ]),
    (names) => nameInValue({ body: { op: text } }, names),
    (names) => write(names, `${text}\n`),
    (names) => write(names, upgrade, sized([0x81], `42["${text}"]`)),
    (names) => write(names, sized([0x10], '\0\x04MQTT\x04'), sized([0x30], sized([0], `send/${text}`))),
    (names) => readPublication(`send:${text}`, '', names).name,
  ];
}

const source = load();

function recordedBy(send: Send, chosen = {}): string {
  const recorded: unknown[] = [];
  const keep = (...values: unknown[]) => recorded.push(values);
  const recorder = { hasFullDetail: true, clock: { time: 0 }, observe: keep, nameMessage: keep, intern: keep };
  keep(send(new MessageNames(recorder as unknown as NameRecorder, source, chosen)));
  return JSON.stringify(recorded);
}

it('property: a random token is never recorded, where a word of the source always is', async () => {
  for (const send of sendsOf('VOTE')) expect(recordedBy(send)).toContain('VOTE');
  const tokens = [/^[a-z]{8,16}$/, /^[A-Z]{4}-[A-Z]{4}$/, /^[A-Za-z0-9]{12}$/].map((form) => fc.noBias(fc.stringMatching(form)));
  await fc.assert(
    fc.property(fc.oneof(...tokens), (token) => {
      for (const send of sendsOf(token)) expect(recordedBy(send)).not.toContain(token);
    }),
  );
});

it('a message that is a short word of the user has it as its name in any letter case, and no other text is recorded', () => {
  const sendsOfText = (text: string): readonly Send[] => [
    (names) => nameInValue(text, names),
    (names) => write(names, `${text}\n`),
    (names) => write(names, `${JSON.stringify(text)}\n`),
    (names) => write(names, sized([0, 0, 0], serialize(text))),
  ];
  const countRecorded = (text: string, name = text) => sendsOfText(text).filter((send) => recordedBy(send).includes(`"${name}"`)).length;
  expect([countRecorded('all-done'), countRecorded('Commit'), countRecorded('elect 3', 'elect')]).toEqual([4, 4, 4]);
  const others = [countRecorded('swordfish'), countRecorded('prepare'), countRecorded('heartbeat'), countRecorded('send money', 'send')];
  expect(others).toEqual([0, 0, 0, 0]);
  expect(['Zq7hunter2', 'open sesame', 'correcthorsebattery'].map((text) => countRecorded(text))).toEqual([0, 0, 0]);
  expect([
    countRecorded('hunter'),
    countRecorded('letmein'),
    countRecorded('changeme'),
    countRecorded('guessed'),
    countRecorded('get-lock'),
  ]).toEqual([0, 0, 0, 0, 4]);
});

it('the field that the user has named needs no spelling', () => {
  expect(recordedBy((names) => nameInValue({ step: 'unspelled' }, names), { nameField: 'step' })).toContain('unspelled');
});
