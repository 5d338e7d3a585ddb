// Which servers are outside of a run, and what its commands do to them.

import { expect, it } from 'vitest';
import { findOutsideServers } from '../../../src/model/schedule/servers.ts';
import { CommandReader } from '../../../src/scheduler/servers/commandReader.ts';
import { bson, little, mongo } from '../../support/serviceBytes.ts';

const peer = { host: '127.0.0.1', port: 80, address: 'localhost:80', isOnThisMachine: true };
const redis = (verb) => `*2\r\n$${verb.length}\r\n${verb}\r\n$1\r\nk\r\n`;
const http = (method) => `${method} / HTTP/1.1\r\n\r\n`;

it.each([
  [[], 'unknown', []],
  [['hello'], 'unknown', []],
  [[http('GET'), http('HEAD')], 'read', ['GET', 'HEAD']],
  [[http('GET'), 'a frame of a WebSocket'], 'unknown', []],
  [[http('GET'), http('PUT'), 'its body', http('GET')], 'write', ['PUT']],
  [[http('CONNECT')], 'unknown', ['CONNECT']],
  [[redis('AUTH'), redis('GET')], 'read', ['GET']],
  [[redis('INFO'), redis('GET')], 'read', ['INFO', 'GET']],
  [[redis('GET'), redis('FLUSHDB')], 'unknown', ['FLUSHDB']],
  [[redis('GET'), 'DEL k\r\n'], 'unknown', []],
  [[redis('PING'), redis('DEL')], 'write', ['DEL']],
])('the writes %j have the effect %s', (writes, effect, commands) => {
  const lines = [{ kind: 'contact', peer, command: null }];
  const reader = new CommandReader((command) => lines.push({ kind: 'contact', peer, command }));
  for (const text of writes) reader.written(Buffer.from(text), text.length);
  expect(findOutsideServers(lines)).toMatchObject([{ effect, commands }]);
});

it.each([
  [{ host: '::', port: 80 }, {}, 0],
  [{ host: '127.0.0.1', port: 80 }, {}, 0],
  [{ host: '127.0.0.2', port: 80 }, {}, 1],
  [{ host: '::', port: 81 }, {}, 1],
  [{ host: '::', port: 80 }, { isOnThisMachine: false }, 1],
])('with a listener at %j and a peer with %j, %d servers are outside', (endpoint, changes, count) => {
  const contact = { kind: 'contact', peer: { ...peer, ...changes }, command: null };
  expect(findOutsideServers([contact, { kind: 'listener', endpoint }])).toHaveLength(count);
});

it.each([
  ['WITH added AS (INSERT INTO users VALUES ($1) RETURNING id) SELECT id FROM added', 'unknown'],
  ["SELECT 'a'; delete from users", 'unknown'],
  ['SELECT 1;\n-- Start from zero.\nDROP TABLE users', 'unknown'],
  ['SELECT charge($1)', 'unknown'],
  ['SELECT * FROM "billing"."charge" ($1)', 'unknown'],
  ['SELECT * INTO archive FROM users', 'unknown'],
  ['SELECT id, (1 + 2) FROM users WHERE id IN (1) AND NOT EXISTS(SELECT 1)', 'read'],
  ['SELECT count(comment) FROM (SELECT * FROM users FOR UPDATE) AS locked; SELECT 1;', 'read'],
])('the query %j has the effect %s', (sql, effect) => {
  const lines = [];
  const reader = new CommandReader((command) => lines.push({ kind: 'contact', peer, command }));
  const message = (type, body) => Buffer.from(`${type}\0\0\0${String.fromCharCode(body.length + 4)}${body}`, 'latin1');
  const startup = message('', '\0\x03\0\0user\0app\0\0');
  const ready = message('Z', 'I');
  const query = message('Q', `${sql}\0`);
  reader.written(startup, startup.length);
  reader.read(ready, ready.length);
  reader.written(query, query.length);
  expect(findOutsideServers(lines)).toMatchObject([{ protocol: 'Postgres', effect }]);
});

const text = (name, value) => `\x02${name}\0${little(value.length + 1)}${value}\0`;
const aggregate = (...stages) =>
  mongo(2, 0, `${text('aggregate', 'logs')}\x04pipeline\0${bson(stages.map((stage, at) => `\x03${at}\0${bson(stage)}`).join(''))}`);
const withoutAnswer = (message) => `${message.slice(0, 16)}\x02${message.slice(17)}`;

it.each([
  ['a pipeline that counts', aggregate(text('$count', 'n')), 'read'],
  ['a pipeline with $merge', aggregate(text('$count', 'n'), text('$merge', 'totals')), 'unknown'],
  ['a pipeline with $out', aggregate(text('$out', 'totals')), 'unknown'],
  ['a pipeline whose end is not read', aggregate(text('$count', 'n'.repeat(100_000)), text('$out', 'totals')), 'unknown'],
  ['an insert that asks for no answer', withoutAnswer(mongo(2, 0, text('insert', 'logs'))), 'write'],
])('in MongoDB, %s has its effect', (_, message, effect) => {
  const lines = [];
  const reader = new CommandReader((command) => lines.push({ kind: 'contact', peer, command }));
  for (const each of [mongo(1, 0, `\x10hello\0${little(1)}`), message]) reader.written(Buffer.from(each, 'latin1'), each.length);
  expect(findOutsideServers(lines)).toMatchObject([{ protocol: 'MongoDB', effect }]);
});
