// The names of messages in values and in the bytes of streams.

import { serialize } from 'node:v8';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { ChosenFields } from '../../../src/model/contract/chosenFields.ts';
import { lineStarts } from '../../../src/model/source/lines.ts';
import { MessageNames, type NameRecorder } from '../../../src/tracer/features/messages/names/messageNames.ts';
import { nameWrite } from '../../../src/tracer/features/messages/names/nameWrite.ts';
import { readPublication } from '../../../src/tracer/features/messages/names/publicationNames.ts';
import { nameInValue } from '../../../src/tracer/features/messages/names/valueNames.ts';
import type { Stream } from '../../../src/tracer/features/messages/stream.ts';

/** These tests are about where a name is in a message, so the source spells all but a few texts. spelledNames.test.ts has the rule. */
const spells = (text: string) => !/48213|7f3a|alice says|AKIA|private/.test(text);
const spelling = { spells, userSpells: spells };
const thorough = { hasFullDetail: true, clock: { time: 0 }, observe: () => {} };

/** Each name with the offset at which its message ends. A number stands for bytes that were not seen. */
function namesIn(writes: readonly (string | Buffer | number)[], start = 0, chosen: ChosenFields = {}): string[] {
  const [found, stream] = [[] as string[], { namedUntil: 0, identity: null, handle: {} } as Stream];
  let [offset, bytes] = [start, 0];
  const nameMessage = (name: string, end: number) => found.push(`${name} ${offset + (end || bytes)}`);
  const observe = (kind: string, _site: number, fields: { name: string; values: string; end: number }) =>
    kind === 'messageName' && nameMessage(fields.name + fields.values, fields.end);
  const names = new MessageNames({ ...thorough, nameMessage, observe, intern: String } as unknown as NameRecorder, spelling, chosen);
  for (const data of writes) {
    bytes = typeof data === 'number' ? data : Buffer.byteLength(data);
    if (bytes > 0 && typeof data !== 'number') nameWrite(names, stream, data, false, offset, bytes);
    offset += bytes;
  }
  return found;
}

function prefixed(body: Buffer, method: 'writeUInt32BE' | 'writeUInt32LE' = 'writeUInt32BE'): Buffer {
  const length = Buffer.alloc(4);
  length[method](body.length);
  return Buffer.concat([length, body]);
}

function frame(body: Buffer, first = 0x81, mask = [1, 2, 3, 4]): Buffer {
  const flag = mask.length > 0 ? 0x80 : 0;
  const length = body.length < 126 ? [flag | body.length] : [flag | 126, body.length >> 8, body.length & 255];
  return Buffer.from([first, ...length, ...mask, ...body.map((byte, at) => byte ^ (mask[at % 4] ?? 0))]);
}

const upgrade = 'GET /chat HTTP/1.1\r\nUpgrade: WebSocket\r\n\r\n';
const json = (value: unknown) => Buffer.from(JSON.stringify(value));
const framings: Record<string, readonly [start: string, wrap: (value: object) => Buffer]> = {
  'JSON lines': ['', (value) => Buffer.from(`${JSON.stringify(value)}\n`)],
  'a big-endian length': ['', (value) => prefixed(json(value))],
  'a little-endian length': ['', (value) => prefixed(json(value), 'writeUInt32LE')],
  'the format of V8': ['', (value) => prefixed(serialize(value))],
  'Content-Length': ['', (value) => Buffer.concat([Buffer.from(`Content-Length: ${json(value).length}\r\n\r\n`), json(value)])],
  'masked WebSocket frames': [upgrade, (value) => frame(json(value))],
  'plain WebSocket frames': ['HTTP/1.1 101 x\r\nupgrade: websocket\r\n\r\n', (value) => frame(json(value), 0x81, [])],
};

it('a call that only wraps its argument is named after that argument, each time', () => {
  const names = new MessageNames(thorough as unknown as NameRecorder, spelling);
  const calls = [
    ['msg', { type: 'vote' }],
    ['msg', { type: 'beat' }],
    ['msg', {}],
    ['greet', { type: 'formal' }],
  ];
  expect(calls.map((call) => nameInValue(call, names))).toEqual(['vote', 'beat', 'msg', 'greet']);
  expect(namesIn(calls.map((call) => `${JSON.stringify(call)}\n`)).map((name) => name.split(' ')[0])).toEqual([
    'vote',
    'beat',
    'msg',
    'greet',
  ]);
});

describe('in a stream', () => {
  it.each(Object.entries(framings))('property: %s has the same names however it is split into writes', async (_, [start, wrap]) => {
    const padding = fc.string({ unit: fc.constantFrom('a', 'é', '"', '\\', '\n', '{', '😀'), maxLength: 300, size: 'max' });
    const message = fc.record({ id: fc.nat(), kind: fc.constantFrom('vote', 'append/entries'), data: padding }, { noNullPrototype: true });
    const property = fc.property(fc.array(message, { minLength: 1 }), fc.array(fc.nat()), (messages, cuts) => {
      const parts = messages.map(wrap);
      const all = Buffer.concat([Buffer.from(start), ...parts]);
      // A write that ends with a brace ends a line.
      const edges = [0, ...cuts.map((cut) => cut % all.length).filter((cut) => all[cut - 1] !== 0x7d), all.length].sort((a, b) => a - b);
      const endOf = (at: number) => start.length + Buffer.concat(parts.slice(0, at + 1)).length;
      expect(namesIn(edges.slice(1).map((to, at) => all.subarray(edges[at], to)))).toEqual(
        messages.map(({ kind }, at) => `${kind} ${endOf(at)}`),
      );
    });
    await fc.assert(property, { numRuns: 30 });
  });

  it('a little-endian length is not taken for the start of another protocol', () => {
    const ofLength = (bytes: number) => prefixed(Buffer.from('{"kind":"vote"}'.padEnd(bytes)), 'writeUInt32LE');
    const lengths = Array.from({ length: 1000 }, (_, index) => index + 15);
    const unnamed = lengths.filter((bytes) => namesIn([Buffer.concat([ofLength(bytes), ofLength(15)])]).length !== 2);
    expect(unnamed).toEqual([]);
  });

  it.each([
    ['{"id":1,"params":{"type":"inner"},"method":"outer"}', 'outer'],
    ['{"method":"second","type":"first"}', 'first'],
    ['{"note":"\\"type\\":\\"quoted\\"","type":3}', 'type 3'],
    ['{ "jsonrpc": "2.0", "id": 1, "result": 5 }', 'result'],
    ['["greet","é"]', 'greet'],
    ['["greet",{"type":"formal"}]', 'greet'],
    ['["msg",{"type":"vote"}]', 'vote'],
    ['["msg",{"text":"hello"}]', 'msg'],
    ['POST /m HTTP/1.1\r\n\r\n42["message",{"kind":"vote"}]', 'vote'],
    ['["alice", "bob", "carol"]', ''],
    ['{"type":"no name","op":"put"}', 'put'],
    [`{"type":"ghp_${'a'.repeat(36)}"}`, ''],
    ['{"type":"alice@example.com"}', ''],
    ['{"event":"user-48213"}', ''],
    ['{"action":"delete all files"}', ''],
    ['{"src":"a","body":{"type":"nested"}}', 'nested'],
    ['{"entry":{"op":"set"},"contentType":"text","message":"hello"}', ''],
    ['{"type":"append ack"}', 'append ack'],
    ['{"tipo":"eleição"}', 'eleição'],
    ['{"MESSAGE_TYPE":"prepare"}', 'prepare'],
    ['{"msg":"PING"}', 'PING'],
    ['{"type":48213}', ''],
    ['ELECTION 3', 'ELECTION'],
    ['OK', 'OK'],
    ['alice says hello', ''],
    ['AKIA4821 3', ''],
    ['17#{"type":"after"}', 'after'],
    ['POST /m HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\n1b\r\n["vote",{"term":1}]', 'vote'],
    ['POST /m HTTP/1.1\r\n\r\n42["join","ann"]', 'join'],
    ['POST /m HTTP/1.1\r\n\r\n["alice"]', ''],
    ['HTTP/1.1 200 OK\r\n\r\n0{"sid":"a"}', 'open'],
    ['POST /socket.io/?EIO=4 HTTP/1.1\r\n\r\n40', 'connect'],
    ['POST /m HTTP/1.1\r\n\r\n40', ''],
    ['POST /m HTTP/1.1\r\n\r\n16:42["join","ann"]', 'join'],
    ['HTTP/1.1 200 OK\r\n\r\n12:0{"sid":"a"}2:40', 'open'],
    ['POST /m HTTP/1.1\r\n\r\n12:30 lunch', ''],
  ])('%s is named %j', (line, name) => {
    expect(namesIn([`${line}\n`])).toEqual(name === '' ? [] : [`${name} ${Buffer.byteLength(line) + 1}`]);
  });

  it.each([
    ['term=2&type=pre+vote&ok=true', 'pre vote{"term":2,"ok":true}'],
    ['11\r\ntype=vote&term=07\r\n0\r\n\r\n', 'vote{"term":"07"}'],
    ['type=user48213&&term=%&op=put', 'put'],
    [`type=vote&x=${'a'.repeat(4076)}&term=1234`, 'vote'],
  ])('a form has a name and values, but none that is cut or malformed (%#)', (body, label) => {
    const request = `POST / HTTP/1.1\r\nContent-Type: application/x-www-form-urlencoded\r\n\r\n${body}`;
    expect(namesIn([request], 0, { valueFields: ['term', 'ok'] })).toEqual([`${label} ${request.length}`]);
    expect(namesIn([request.replace('x-www', 'other')])).toEqual([]);
  });

  it('a WebSocket has the events of Socket.IO and messages in several frames, but no attachments and nothing compressed', () => {
    const frames = [
      frame(json({ type: 'hidden' }), 0xc1),
      frame(Buffer.from('{"typ'), 0x01),
      frame(Buffer.from('e":"split"}'), 0x80),
      frame(Buffer.from('43 apples')),
      frame(Buffer.from('451-/a[b,7["chat message",1]')),
      frame(json({ type: 'attachment' }), 0x82),
    ];
    expect(namesIn([upgrade, ...frames]).map((each) => each.replace(/ \d+$/, ''))).toEqual(['split', 'chat message']);
  });

  it('the packets of MQTT have their types, and their topics without ids', () => {
    const text = (value: string) => [0, value.length, ...Buffer.from(value)];
    const packet = (first: number, ...rest: number[]) => Buffer.from([first, rest.length, ...rest]);
    const subscriptions = [packet(0x82, 0, 1, ...text('a/+'), 0), packet(0x82, 0, 2, 0, ...text('v5/#'), 0)];
    const writes = [
      packet(0x10, ...text('MQTT'), 4),
      Buffer.concat([...subscriptions, packet(0x30, ...text('room/48213'), 49)]),
      packet(0xc0),
    ];
    expect(namesIn(writes)).toEqual(['CONNECT 9', 'SUBSCRIBE a/+ 19', 'SUBSCRIBE v5/# 31', 'PUBLISH room/* 46', 'PINGREQ 48']);
  });

  it.each(Object.entries(framings))('with %s, the chosen field is the name, and only the chosen values are kept', (_, [start, wrap]) => {
    const message = wrap({ type: 'rpc', granted: false, note: 'private', term: -70, step: 'vote', last: 1 });
    const [found] = namesIn([start, message], 0, { nameField: 'step', valueFields: ['term', 'missing', 'granted'] });
    expect(found).toBe(`vote{"term":-70,"granted":false} ${start.length + message.length}`);
  });

  it('lines have names again after bytes that were not seen, from the next line end on', () => {
    expect(namesIn(['{"type":"a"}\n', 7, '{"type":"inner"}', '{"type":"inner"}}\n{"type":"b"}\n'])).toEqual(['a 13', 'b 67']);
  });

  it('the rest of a write with very many messages has no names', () => {
    const found = namesIn([`${'{"type":"a"}\n'.repeat(100)}{"type"`, ':"b"}\n']);
    expect(found.slice(63)).toEqual(['a 832', 'b 1313']);
  });

  it('other protocols, bodies of HTTP, and bytes after a part that was not seen have no names', () => {
    const line = '{"type":"secret"}\n';
    expect([namesIn(['*1\r\n$4\r\n', line]), namesIn(['HTTP/1.1 200 OK\r\n\r\n', line]), namesIn([line], 10)]).toEqual([[], [], []]);
  });
});

describe('in a value', () => {
  const names = () => new MessageNames(thorough as unknown as NameRecorder, spelling);
  const fail = () => expect.unreachable();

  it('runs no getter and no trap', () => {
    const withGetter = Object.defineProperty({ kind: 'plain' }, 'type', { get: fail });
    const proxy = new Proxy({ type: 'a' }, { get: fail, getOwnPropertyDescriptor: fail, getPrototypeOf: fail });
    expect(
      [withGetter, proxy, Object.create({ type: 'inherited' }), ['first', 'second'], 'text'].map((each) => nameInValue(each, names())),
    ).toEqual(['plain', '', '', 'first', 'text']);
  });

  it('has the shapes of JSON, and lists the keys that are no secrets', () => {
    const keys: string[] = [];
    const observe = (kind: string, _site: number, { name }: { name: string }) => kind === 'messageField' && keys.push(name);
    const known = new MessageNames({ hasFullDetail: true, observe } as unknown as NameRecorder, spelling);
    const body = Object.defineProperty({ tipo: 'voto', apiToken: 'x', user48213: 1 }, 'term', { get: fail, enumerable: true });
    const messages = [{ from: 1, body }, { type: 2 }, 'PING 1', '{"type":"text"}', { data: new Proxy({}, { ownKeys: fail }) }];
    expect([messages.map((each) => nameInValue(each, known)), keys]).toEqual([
      ['voto', 'type 2', 'PING', 'text', ''],
      ['from', 'tipo', 'type'],
    ]);
  });

  it('at level watch, only the usual fields are read, and no stack', () => {
    const watched = Object.assign(new MessageNames({ hasFullDetail: false } as NameRecorder, spelling), { senders: { path: fail } });
    const messages = [{ kind: 'vote' }, { body: { type: 'nested' } }, 'PING'];
    expect(messages.map((each) => watched.orSender(nameInValue(each, watched), 0))).toEqual(['vote', '', '']);
  });

  it('a channel has a name without the parts that the source does not spell', () => {
    const channels = ['orders', 'p2p.room1', 'user:7f3a:inbox', 'user-7f3a', 'to/ann@example.com'];
    expect(channels.map((each) => names().ofTopic('', each))).toEqual(['orders', 'p2p.room1', 'user:*:inbox', '', 'to/*.com']);
  });

  it('a call of Comlink has the name of its function, and a list of texts has none', () => {
    const messages = [
      { id: 'a', type: 'APPLY', path: ['math', 'add'] },
      { id: 'a', type: 'RAW', value: 1 },
      { id: 'a', type: 'HANDLER', name: 'throw', value: {} },
      { type: 'RAW', value: 1 },
      ['alice', 'bob', 'carol'],
    ];
    expect(messages.map((each) => nameInValue(each, names()))).toEqual(['add', 'result', 'error', 'RAW', '']);
  });

  it('finding a name or a line leaves the last match of regular expressions alone', () => {
    /mine/.test('mine');
    const seen = [nameInValue({ type: 'appendEntriesReply' }, names()), lineStarts('a\r\nb\rc\u2028\n'), RegExp.lastMatch];
    expect(seen).toEqual(['appendEntriesReply', [0, 3, 5, 7, 8], 'mine']);
  });

  it('a field with many values holds data, so the next field names the message', () => {
    const known = names();
    const found = Array.from({ length: 70 }, (_, at) => nameInValue({ type: `user${at % 66}`, op: 'login' }, known));
    expect(found.slice(63)).toEqual(['user63', ...Array(6).fill('login')]);
  });
});

it('a publication is named after its content, or else its channel', () => {
  const names = new MessageNames(thorough as unknown as NameRecorder, spelling, {});
  expect(['{"type":"vote"}', '{"id":1}', 'private'].map((payload) => readPublication('room', payload, names).name)).toEqual([
    'vote',
    'room',
    'room',
  ]);
});
