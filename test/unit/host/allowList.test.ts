// Which servers and files a value of `--allow` covers.

import { join, resolve } from 'node:path';
import { expect, it } from 'vitest';
import { AllowList, isAllowable, valueFor } from '../../../src/host/explore/allowList.ts';

const cwd = resolve('/no/such/project');
const peerAt = (address, host) => ({ address, host, port: Number(address.split(':').at(-1)), isOnThisMachine: true });

function allowing(value) {
  const list = new AllowList(cwd);
  list.add(value);
  return list;
}

it.each([
  ['localhost:5432', '127.0.0.1:5432', '127.0.0.1', true],
  ['127.0.0.1:5432', 'localhost:5432', '::1', true],
  ['localhost', '[::1]:6379', '::1', true],
  ['db', 'db:5432', '127.0.0.1', true],
  ['localhost:5432', 'localhost:6379', '127.0.0.1', false],
  ['localhost:5432', '127.0.0.2:5432', '127.0.0.2', false],
])('%s covers the server %s at %s: %s', (value, address, host, isCovered) => {
  expect(allowing(value).hasServer(peerAt(address, host))).toBe(isCovered);
});

it.each([
  ['127.0.0.2:80', '127.0.0.2'],
  ['[::1]:80', '::1'],
  ['db:80', '127.0.0.1'],
  ['[2001:db8::1]:80', '2001:db8::1'],
])('the value that is proposed for %s is valid and covers it', (address, host) => {
  const peer = peerAt(address, host);
  expect([isAllowable(valueFor(peer)), allowing(valueFor(peer)).hasServer(peer)]).toEqual([true, true]);
});

it('a folder covers the files below it, but not those of a folder with a longer name, and a plain word covers no file', () => {
  const paths = ['../data/a/b', '../data2/a', 'data'].map((path) => join(cwd, path));
  expect(paths.map((path) => allowing('../data').hasPath(path))).toEqual([true, false, false]);
  expect(allowing('data').hasPath(paths[2])).toBe(false);
});

it('a URL, a pattern and the port of another machine are no values', () => {
  expect(['https://pay.example', '*.example', 'db.example:5432'].filter(isAllowable)).toEqual([]);
  expect(['curl -X POST localhost:4000', 'rm data/*'].every(isAllowable)).toBe(true);
});
