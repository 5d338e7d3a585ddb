// The text of `check`: for saved traces, the critical path, and the cycle of a deadlock.

import { expect, it } from 'vitest';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { checkLines } from '../../../src/cli/check/checkText.ts';
import { checkMarkdown } from '../../../src/cli/check/markdown.ts';
import { styleFor } from '../../../src/cli/terminal/style.ts';
import type { RunManifest } from '../../../src/model/contract/launch.ts';
import { replay } from '../../../src/replay/replay.ts';
import { testManifest } from '../../support/recordStream.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';
import { segmentsFromText, traceFromText } from '../../support/traceFromText.ts';

const trigger = { kind: 'slow-request', atNs: 1e9, durationNs: 900e6, detail: 'GET /cart' } as const;
const segments = segmentsFromText('A: init(t,Timeout)     before(t) a after(t)');

it('a trace that was saved while the program ran has no critical path, which would lead to an arbitrary moment', () => {
  const stepsOf = (manifest: RunManifest): number => createCheckReport(replay(manifest, segments), null).criticalPath.length;
  expect(stepsOf(testManifest)).toBeGreaterThan(0);
  expect(stepsOf({ ...testManifest, trigger })).toBe(0);
});

it('a saved trace without findings starts with its trigger', () => {
  const report = createCheckReport(replay({ ...testManifest, trigger }, segments, { live: true }), null);
  expect(checkLines(report, styleFor(process.stdout))[0]).toMatch(/^Saved because GET \/cart took 900 ms/);
});

const style = { ...styleFor(process.stdout), width: 200 };

it('the critical path has one row for all steps at a line, the longest first', () => {
  const wait = (name: string, at: number, length: number) =>
    `promise(p${at}) init(t${at},Timeout) await(${name},p${at}) ${' '.repeat(length)} before(t${at}) settle(p${at}) after(t${at}) resume(${name})`;
  const repeats = [1, 2, 3, 4].map((at) => wait('g', at, 1000)).join(' ');
  const drawing = `A: enter(f) ${wait('f', 0, 2000)} exit(f) enter(g) ${repeats} exit(g) exit`;
  const report = createCheckReport(traceFromText(drawing, { atNs: 7e6, code: 0, signal: null }), null);
  const rows = checkLines(report, style).filter((line) => line.includes('waited for a timer'));
  expect(rows).toEqual([expect.stringMatching(/ 4\.\d+ ms +\d+% +g waited/), expect.stringMatching(/ 2\.\d+ ms +\d+% +f waited/)]);
  expect(checkMarkdown(report, ['a.ts'])).toMatch(/- 4\.\d+ ms g waited for a timer/);
});

it('a deadlock is shown as its cycle, with the locks that each party holds and wants', () => {
  const report = createCheckReport(storedTrace('deadlock/example.ts'), null);
  expect(
    checkLines(report, style)
      .slice(2, 9)
      .map((line) => line.replace(/\S*example\.ts/, '')),
  ).toEqual([
    '  ┌─▶ order',
    '  │     holds lock 1 from stock.acquire() at :8',
    '  │     wants lock 2 from prices.acquire() at :9',
    '  │ ▶ reprice',
    '  │     holds lock 2 from prices.acquire() at :15',
    '  └──   wants lock 1 from stock.acquire() at :16',
    '  Top-level code is waiting for it here: :21',
  ]);
  expect(checkMarkdown(report, ['a.ts'])).toContain('reprice holds lock 2 from example.ts:15 and wants lock 1 `');
});

it.each([
  [
    'promises.ts',
    [
      ['left', undefined, undefined],
      ['right', undefined, undefined],
    ],
  ],
  ['reentry.ts', [['rename', 1, 1]]],
  ['nestedThen.cjs', [['a callback', 1, 1]]],
])('the cycle of deadlock/%s has the parties %j', (program, parties) => {
  const { cycle } = createCheckReport(storedTrace(`deadlock/${program}`), null).findings[0]!;
  expect(cycle?.map(({ name, holds, wants }) => [name, holds?.lock, wants?.lock])).toEqual(parties);
});

it('a note on what is left is also in the Markdown for agents', () => {
  const report = { ...createCheckReport(replay(testManifest, segments), null), leftNotes: ['No heap snapshot was taken.'] };
  for (const text of [checkLines(report, style).join('\n'), checkMarkdown(report, ['a.ts'])])
    expect(text).toMatch(/What is left.*No heap snapshot was taken/s);
});
