// Which processes of a terminal are recorded.

import { expect, it } from 'vitest';
import { kindOfProcess } from '../../../src/host/auto/processKind.ts';

it.each([
  ['/app/main.ts', [], 'program'],
  ['/app/main.ts', ['--check'], 'tool'],
  [null, [], 'tool'],
  [null, ['--test'], 'runner'],
  ['/app/node_modules/.pnpm/vitest@4.1.0/node_modules/vitest/vitest.mjs', [], 'runner'],
  ['C:\\app\\node_modules\\@nestjs\\cli\\bin\\nest.js', [], 'runner'],
  ['/app/node_modules/vite/node_modules/esbuild/install.js', [], 'tool'],
  ['/usr/share/nodejs/npm/bin/npm-cli.js', [], 'packageManager'],
  ['/app/.yarn/releases/yarn-4.9.0.cjs', [], 'packageManager'],
  ['/app/node_modules/trace-concurrency/dist/cli.cjs', [], 'launcher'],
])('the script %s with the options %j is a %s', (script, execArgv, kind) => {
  expect(kindOfProcess(script, { execArgv, env: {} })).toBe(kind);
});

it('a Git hook is a tool', () => {
  expect(kindOfProcess('/app/check.js', { execArgv: [], env: { GIT_EXEC_PATH: '/git' } })).toBe('tool');
});
