// The probes that measure a callback of a package share its body with other probes.

import { runInNewContext } from 'node:vm';
import { expect, it } from 'vitest';
import { runtimeGlobal } from '../../../src/model/contract/launch.ts';
import { instrument } from './instrument.ts';

it('an arrow function whose expression also has a probe of its context returns its value, and is measured', () => {
  const source = `const { check } = require('./check.cjs');
    const store = require('store');
    const load = () => store.load('user', (_, user) => check(user));
    async function main() {}
    load();`;
  const code = instrument(source, { fileName: 'program.cjs', format: 'commonjs', typescript: false });
  const calls: unknown[] = [];
  const probes = new Proxy({}, { get: (_, name) => () => calls.push(name) });
  const require = () => ({
    check: (user: { name: string }) => user.name,
    load: (_key: unknown, done: (...args: unknown[]) => void) => done(null, { name: 'Ada' }),
  });
  expect(runInNewContext(code, { require, [runtimeGlobal]: probes })).toBe('Ada');
  expect(calls).toEqual(['C', 'C', 'M', 'O']);
});
