// The failures of GraphQL subscriptions, with each executor.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../../e2e/support/record.ts';
import { root } from '../../e2e/support/runs.ts';
import { describeActivities } from '../../support/describeActivities.ts';

const cwd = join(root, 'test/packages/operations/programs');

it.each([
  ['graphql 17', '..', 'graphql'],
  ['graphql 16', '../../graphql16', 'graphql'],
  ['the executor of Yoga', '..', '@graphql-tools/executor'],
])('a subscription of %s fails if its start or its source throws', { timeout: 120_000 }, async (_, folder, executor) => {
  const { code, stderr, trace } = await record(['subscriptions.cjs', folder, executor], { node: process.execPath, cwd });
  expect(code, stderr).toBe(0);
  expect(describeActivities(loadTrace(trace).trace, 'operation')).toEqual({
    'subscription healthy succeeded': 1,
    'subscription atStart failed': 1,
    'subscription inSource succeeded': 1,
    'subscription inSource failed': 1,
    'subscription aborted succeeded': 1,
    'subscription forbidden Error [FORBIDDEN] succeeded': 1,
  });
});
