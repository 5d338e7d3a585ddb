// Outgoing HTTP calls of real programs: their lanes, their retries, and their way through a proxy that is not traced.

import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { outgoingCallsOf } from '../../../src/analysis/activities/callStarts.ts';
import { retriesOf } from '../../../src/analysis/calls/retries.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { linkSecretVariable } from '../../../src/model/contract/launch.ts';
import type { Trace } from '../../../src/model/trace/trace.ts';
import { translateText } from '../../../src/text/translate.ts';
import { startProxy } from '../../support/startProxy.ts';
import { checkTrace } from '../../support/traceInvariants.ts';
import { record } from '../support/record.ts';
import { programs } from '../support/runs.ts';

const secret = 's3cr3t';
const withoutPort = (text: string): string => text.replaceAll(/127\.0\.0\.1:\d+/g, 'HOST');

async function traceOf(file: string, variables = {}): Promise<Trace> {
  const env = { ...process.env, ...variables, [linkSecretVariable]: secret };
  const traced = await record(['--level', 'full', file], { node: process.execPath, cwd: `${programs}/outgoing`, env });
  expect(traced.stderr).toBe('');
  expect(readFileSync(traced.trace).includes(secret)).toBe(false);
  const { trace } = loadTrace(traced.trace);
  expect(trace.strings.filter((text) => text.includes(secret))).toEqual([]);
  expect(checkTrace(trace)).toEqual([]);
  return trace;
}

it('calls have a lane for each route, and their attempts are counted', async () => {
  const trace = await traceOf('retries.mjs');
  const { spans, lanes } = trace;
  const describe = (call: number): string =>
    `${withoutPort(lanes[spans.lane[call]!]!.name)} ${spans.status[call]} #${retriesOf(trace).byCall.get(call)?.attempt ?? 1}`;
  expect(outgoingCallsOf(trace)[0]!.map(describe)).toEqual([
    'GET HOST/users/:id 429 #1',
    'GET HOST/users/:id 429 #2',
    'GET HOST/users/:id 200 #3',
    'GET HOST/stock 503 #1',
    'GET HOST/stock 200 #2',
    'GET HOST/users/:id 200 #1',
  ]);
});

it('a call with a body is a retry only if that body is the same', async () => {
  const trace = await traceOf('bodies.mjs');
  const attempts = outgoingCallsOf(trace)[0]!.map((call) => retriesOf(trace).byCall.get(call)?.attempt ?? 1);
  // Each of the three clients sends the orders 1, 2, 3, 1 and 2.
  expect(attempts.join('')).toBe('11122'.repeat(3));
});

it('the finding about failed calls also counts those that were retried', async () => {
  const findings = collectFindings(await traceOf('bodies.mjs')).filter(({ rule }) => rule === 'request-failed');
  expect(findings.map(({ message }) => translateText(message))).toContainEqual(
    expect.stringMatching(/^3 calls such as POST \S+\/fetch got the status 500, and no retry followed 1 of them/),
  );
});

it('a call is linked with its request through a proxy', async () => {
  const { messages, strings } = await traceOf('proxied.mjs', await startProxy());
  const linked = Array.from(messages.name).filter((_, row) => messages.basis[row] !== 0 && messages.status[row] === 0);
  expect(
    linked
      .map((name) => strings[name])
      .filter(Boolean)
      .sort(),
  ).toEqual(['GET /a', 'GET /b', 'GET /c', 'GET /d', 'GET /e']);
});
