// What decoded commands tell about routine answers and about the service behind a port.

import { expect, it } from 'vitest';
import { labelOf } from '../../../src/analysis/handles/describeHandle.ts';
import { activityCode, spanCode } from '../../../src/model/codes.ts';
import { describeRoutineAnswer, resultOf } from '../../../src/report/flowParts.ts';
import { translateText } from '../../../src/text/translate.ts';

const rows = [
  { name: 'Redis EVALSHA', outcome: 'failed', detail: 'NOSCRIPT' },
  { name: 'Redis EVAL', outcome: 'succeeded' },
  { name: 'Redis INCR', outcome: 'unknown', isInTransaction: true },
  { name: 'Redis GET', outcome: 'unknown' },
  { name: 'Redis EVALSHA', outcome: 'failed', detail: 'NOSCRIPT' },
];
const strings = ['', '127.0.0.1:21291', 'NOSCRIPT', ...rows.map(({ name }) => name)];
const trace = {
  strings,
  commands: rows.map(({ isInTransaction = false }, span) => ({ span, service: 'Redis', peer: 1, connection: 1, isInTransaction })),
  spans: {
    kind: rows.map(() => spanCode.command),
    thread: rows.map(() => 0),
    status: rows.map(() => 0),
    startNs: rows.map((_, at) => at),
    name: rows.map(({ name }) => strings.indexOf(name)),
    detail: rows.map(({ detail = '' }) => strings.indexOf(detail)),
    outcome: rows.map(({ outcome }) => activityCode[outcome]),
  },
};

it('a script that is sent after NOSCRIPT, and a command in MULTI, are neither failed nor unknown', () => {
  expect(rows.map((_, span) => resultOf(trace, span) + describeRoutineAnswer(trace, span))).toEqual([
    'script not cached yet',
    '',
    'in MULTI',
    'unknown',
    'failed',
  ]);
});

it('an open connection has the name of the service that was decoded on its port', () => {
  expect(translateText(labelOf(trace, { kind: 'socket', port: '21291' }))).toBe('a connection to port 21291 (Redis)');
});
