// Which commands of Node.js run a script of package.json, whose writes can't be seen.

import { expect, it } from 'vitest';
import { unseenProgramsOf } from '../../../src/model/schedule/unseenPrograms.ts';

const lookup = { nodeOptions: undefined, nodePath: '/bin/node', isWindows: false, startOf: () => undefined };

it.each([
  ['node --run test', ['node --run']],
  ['node --run=test', ['node --run']],
  ['node --no-warnings --run test', ['node --run']],
  ['node --require setup.js --run test', ['node --run']],
  ['node $FLAGS --run test', ['node --run']],
  ['node vitest.mjs --run', []],
  ['node --require=setup.js vitest.mjs --run', []],
  ['node --no-warnings app.js', []],
])('%s has the unseen programs %j', (line, expected) => {
  for (const command of [line.split(' '), ['sh', '-c', line]]) expect(unseenProgramsOf(command, lookup)).toEqual(expected);
});
