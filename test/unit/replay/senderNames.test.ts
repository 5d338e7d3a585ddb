// The choice of the call after which a message is named, and what the tracer reads from the text of a call for it.

import { expect, it } from 'vitest';
import { nameSenders } from '../../../src/replay/assemble/senderNames.ts';
import { readCall } from '../../../src/tracer/features/messages/names/callText.ts';

/** A path is `owner:line` for each call from the innermost one. `!` follows a call that builds something, and then its builder. */
function namesOf(...texts: string[]): string[] {
  const paths = texts.map((text) =>
    text.split(' ').map((call) => {
      const [owner, line, builder] = call.split(/[:!]/);
      return { owner, source: Number(line), builds: builder !== undefined, builder: builder ?? '' };
    }),
  );
  const names = nameSenders(paths, (line) => ({ file: '/app/node.js', line }));
  return paths.map((path) => names.get(path)!.text);
}

it('a function that builds one message names it, however it is called', () => {
  expect(namesOf('send:1 vote:5! :20', 'send:1 vote:5! start:30', 'send:1 beat:9! :40')).toEqual(['vote', 'vote', 'beat']);
});

it('the layers that wrap most messages do not name them', () => {
  const wrapped = ['ping:10!', 'ack:11!', 'sync:12!'].map((call) => `write:1 pack:2!concat send:3!encode ${call}`);
  expect(namesOf(...wrapped, 'write:1 send:4!encode ping:10!')).toEqual(['ping', 'ack', 'sync', 'ping']);
});

it('without any builder, the paths part behind the function that all share', () => {
  expect(namesOf('send:1 vote:5', 'send:1 beat:9')).toEqual(['vote', 'beat']);
});

it('a function that is anonymous or sends several kinds gives its builders, or else its lines', () => {
  expect(namesOf('w:1 :5!latestBlock', 'w:1 :6!', 'w:1 handle:7!encode', 'w:1 handle:8!encode')).toEqual([
    'latestBlock',
    'node.js:6',
    'handle:7',
    'handle:8',
  ]);
});

it('the members of one list of kinds name their messages, and a single member does not', () => {
  expect(namesOf('w:1 handle:5!Kinds.Confirm', 'w:1 elect:6!Kinds.Election', 'w:1 beat:7!Limits.Short')).toEqual([
    'Confirm',
    'Election',
    'beat',
  ]);
});

it.each([
  ['@send(Message.build(Kinds.Confirm, JSON.stringify({ name })))', true, 'Kinds.Confirm'],
  ['@write(peer, latestBlock())', true, 'latestBlock'],
  ['@write(peer, encode({ type: Types.PING }))', true, 'PING'],
  ['const m = makeVote(term);\n  @send(peer, m)', true, 'makeVote'],
  ['@send(peer, "private")', true, ''],
  ['@send(peer, 12)', true, ''],
  ['@replicate(index + 1)', false, ''],
  ["@write(JSON.stringify(message) + '\\n')", false, ''],
  ['@send(peers[0], PORT, message)', false, ''],
  ['@send(list.slice(start, LIMIT))', false, ''],
  ['@send(Buffer.from(PING, ENCODING))', false, 'PING'],
  ['@forEach((peer) => send(peer, ping()))', false, ''],
])('in %j, the call at @ builds: %s, by %j', (text, builds, builder) => {
  expect(readCall(` ${text.replace('@', '')}`, text.indexOf('@') + 1, Infinity)).toMatchObject({ builds, builder });
});
