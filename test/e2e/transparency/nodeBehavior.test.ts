// Node's behavior, with one program for each area of Node's own tests: everything that a program can observe is the same when traced.

import { describe, it } from 'vitest';
import { nodes } from '../../support/nodes.ts';
import { byEffort } from '../../support/thorough.ts';
import { expectSameBehavior, groupsIn } from '../support/sameBehavior.ts';

/** Areas that start many processes, and that other tests touch as well. */
const soakOnly = byEffort(
  [
    'optionsInFile.cjs',
    'coverage.mjs',
    'worker.mjs',
    'childProcess.mjs',
    'optionsBehindShell.cjs',
    'transformedTypes.cjs',
    'rethrown.mjs',
    'abortOnUncaught.cjs',
    'evaluatedWithPermission.mjs',
    'failingImport.mjs',
    'nextPreload.cjs',
    'noSharedMemory.cjs',
    'refused.mjs',
    'watchedFile.mjs',
  ],
  [],
);

const groups = [
  'callSites.cjs withoutExtension.cjs dueTogether.cjs thrownByHook.mjs',
  'diagnosticsChannel.cjs rejections.cjs',
  'standardStreams.cjs handles.mjs',
];

describe.each(nodes)('behavior of Node under Node $version', ({ path }) => {
  // integration/programs/sameBehavior.test.ts has processItself.mjs.
  it.each(groupsIn('nodeBehavior', groups, [...soakOnly, 'processItself.mjs']))('%s behaves the same when traced', async (group) => {
    await expectSameBehavior(path, 'nodeBehavior', group);
  });
});
