// Calls that travel as requests or through a pipe: those of Connect, and those of MCP from a client without a description.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { activitiesOf } from '../../../src/analysis/activities/taskActivities.ts';
import { firstOfFlow, flowsOf } from '../../../src/analysis/flows/flows.ts';
import { findFailures } from '../../../src/analysis/rules/request-failed/failures.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { spanCode } from '../../../src/model/codes.ts';
import { record } from '../../e2e/support/record.ts';
import { root } from '../../e2e/support/runs.ts';
import { describeActivities } from '../../support/describeActivities.ts';
import { recordedBytesOf } from '../../support/recordedBytes.ts';

async function recordProgram(name: string) {
  const cwd = join(root, 'test/packages/brokers/programs');
  const ending = await record(['--level=full', name], { node: process.execPath, cwd, env: { ...process.env, PORTS: '{}' } });
  expect(ending.code, ending.stderr).toBe(0);
  return { ...ending, file: ending.trace, trace: loadTrace(ending.trace).trace };
}

it('a call of Connect is one operation in the flow of its caller, with the code that its client gets', { timeout: 120_000 }, async () => {
  const { trace, stdout, file } = await recordProgram('connect.mjs');
  expect(JSON.parse(stdout)).toEqual(Array(4).fill(['', 'Internal', 'NotFound', 'Unavailable']).flat());
  expect(describeActivities(trace, 'operation')).toEqual({
    'rpc Stock/Reserve succeeded': 4,
    'rpc Stock/Crash failed': 4,
    'rpc Stock/Find ConnectError [NOT_FOUND] succeeded': 4,
    'rpc Stock/Watch failed': 4,
  });
  expect(flowsOf(trace)).toHaveLength(1);
  const errors = findFailures(trace).map(({ error }) => error?.facts.text);
  expect(errors).toEqual(
    Array(4)
      .fill([expect.stringContaining('no shelf'), expect.stringContaining('gone')])
      .flat(),
  );
  expect(recordedBytesOf(file)).not.toContain('hush');
});

it('a call of MCP from any client is in the flow of its caller, over HTTP without a session and through a pipe', {
  timeout: 120_000,
}, async () => {
  const { trace } = await recordProgram('mcpByHand.mjs');
  const calls = activitiesOf(trace)
    .flat()
    .filter((span) => trace.spans.kind[span] === spanCode.rpc);
  expect(calls.map((span) => trace.strings[trace.spans.name[firstOfFlow(trace, span)]])).toEqual(['GET /posted', 'GET /piped']);
});
