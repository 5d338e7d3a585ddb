// What the timeline and the summary say about imported slices, which have arguments, but no outcome and no busy time.

import { describe, expect, it } from 'vitest';
import { summarize } from '../../../src/analysis/summary/summary.ts';
import { totalsOfTrace } from '../../../src/analysis/summary/totalsOfTrace.ts';
import { summaryLines } from '../../../src/cli/summary/summaryText.ts';
import { defaultRowOptions, layoutRows } from '../../../src/layout/rows.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import type { LaneIndex } from '../../../src/model/trace/indexes.ts';
import { describeLane } from '../../../src/viewmodel/detail/describeLane.ts';
import { noColors } from '../../support/noColors.ts';
import { imported } from './otherTools.ts';

const args = { token: 'x', file: 'a.ts', source: 'x'.repeat(500), list: [1], data: { isCached: false, jwt: 'x' } };
const trace = imported(
  JSON.stringify([
    { ph: 'X', pid: 1, ts: 0, dur: 90, name: 'compile' },
    { ph: 'X', pid: 1, ts: 1, dur: 50, name: 'scan', args },
    { ph: 'B', pid: 1, ts: 60, name: 'emit', args: { to: 'a.js' } },
    { ph: 'E', pid: 1, ts: 70, args: { bytes: 17 } },
  ]),
);
const index = new TraceIndex(trace);

describe('imported slices', () => {
  it('have their short arguments in their rows, and no outcome and no share of busy time', () => {
    const { rows } = layoutRows(index, defaultRowOptions);
    expect(rows.filter(({ facts }) => facts && facts !== 'top level').map(({ label, facts }) => `${label} ${facts}`)).toEqual([
      'scan token: ***, file: a.ts, isCached: false, jwt: ***',
      'emit to: a.js, bytes: 17',
    ]);
  });

  it('have their arguments in the details, and no outcome and no busy time', () => {
    const details = JSON.stringify(trace.lanes.map((_, lane) => describeLane(index, lane as LaneIndex).facts));
    expect(details).toContain('file: a.ts');
    expect(details).not.toMatch(/unknown|outcome|%/);
  });

  it('have no running time in the summary', () => {
    const lines = summaryLines(summarize(totalsOfTrace(trace)), { colors: noColors, width: 80, showPath: String });
    expect(lines.join('\n')).toContain('lifetime');
    expect(lines.join('\n')).not.toMatch(/running|%/);
  });
});

it.each([
  [{ args: { cmd: 'mysql -pswordfish' } }, 'cmd: mysql -p***'],
  [{ args: { data: { line: 'redis-cli -a swordfish' } } }, 'line: redis-cli -a ***'],
  [{ name: 'cmd: mysql -pswordfish' }, 'cmd: mysql -p***'],
  [{ args: { note: 'from -1 to -Infinity' } }, 'note: from -1 to -Infinity'],
])('an import has the options of a command line without their values: %j', (fields, text) => {
  const { strings } = imported(JSON.stringify([{ ph: 'X', pid: 1, ts: 0, dur: 9, name: 'exec', ...fields }]));
  expect(strings).toContain(text);
  expect(strings.join()).not.toContain('swordfish');
});
