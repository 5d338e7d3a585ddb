// The name of a server that was not traced.

import { expect, it } from 'vitest';
import { peerName } from '../../../src/analysis/peerNames.ts';

it('a server is named after its protocol, and keeps its address if another one has the same', () => {
  const strings = ['', '127.0.0.1:5432', '127.0.0.1:6379', '127.0.0.1:6380', '127.0.0.1:80'];
  const commands = ['Postgres', 'Redis', 'Redis'].map((service, at) => ({ service, peer: at + 1 }));
  const names = [1, 2, 3, 4].map((peer) => peerName({ strings, commands }, peer));
  expect(names).toEqual(['Postgres', 'Redis 127.0.0.1:6379', 'Redis 127.0.0.1:6380', '127.0.0.1:80']);
});
