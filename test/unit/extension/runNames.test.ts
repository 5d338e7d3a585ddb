// The names of the runs of test runners.

import { expect, it } from 'vitest';
import { titleOfProgram } from '../../../src/text/runTitle.ts';

it.for([
  [
    ['node', '/p/node_modules/vitest/vitest.mjs', 'run', '--testNamePattern=^cart (> )?adds 1\\.5 .*$', './a.test.ts'],
    'a.test.ts › cart › adds 1.5 …',
  ],
  [['node', '/p/node_modules/jest/bin/jest.js', '--runTestsByPath', './test/a.test.js'], 'a.test.js'],
  [['node', '/p/node_modules/mocha/bin/mocha.js', '--grep=^cart ', './a.spec.js'], 'a.spec.js › cart'],
  [['node', '/p/node_modules/@playwright/test/cli.js', 'test', '/e2e/a\\.spec\\.ts:12'], 'a.spec.ts:12'],
  [['node', '--test', '--test-name-pattern=^adds$', './a.test.js'], 'a.test.js › adds'],
  [['node', '/p/node_modules/vitest/vitest.mjs', 'run'], 'node vitest.mjs run'],
  [['node', '/p/tool.js', '--test', 'input.js'], 'node tool.js --test input.js'],
] as const)('%j is named %s', ([command, title]) => {
  expect(titleOfProgram(command)).toBe(title);
});
