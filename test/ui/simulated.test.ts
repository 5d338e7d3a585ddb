// The traces of simulated clusters: their faults and their verdicts, in the reports and in the HTML file.

import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { findLeft } from '../../src/analysis/left/findLeft.ts';
import { graphOf } from '../../src/analysis/nodes/graphOf.ts';
import { fateCode } from '../../src/analysis/nodes/nodeGraph.ts';
import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import { createCheckReport } from '../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import { mermaidOf } from '../../src/interchange/mermaid.ts';
import { arrangeTrace } from '../../src/layout/diagram/arrange.ts';
import { defaultDiagramOptions } from '../../src/layout/diagram/diagram.ts';
import { sliceDiagram } from '../../src/layout/diagram/sliceDiagram.ts';
import { TraceIndex } from '../../src/layout/traceIndex.ts';
import type { Fault } from '../../src/model/schedule/faults.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { describePoint } from '../../src/viewmodel/diagram/describePoint.ts';
import { makeFolder } from '../e2e/support/runs.ts';
import { headlineWithoutPath } from '../support/runTime.ts';
import { usualRules, withSession } from '../support/simulatedRuns.ts';
import { createUiFixture, timeoutMs, type UiFixture } from './support/openPage.ts';

const starts = (file: string, ...names: readonly string[]): readonly string[] =>
  names.flatMap((name) => ['--start', `node ${file} ${name}`]);
const nthOf = (node: string, nth: number): Fault['when'] => ({ event: `from ${node}`, nth });

async function simulate(
  command: readonly string[],
  options: Parameters<typeof withSession>[1],
  untilMs: number,
  faults: readonly Fault[],
): Promise<string> {
  const trace = join(makeFolder(), 'run.ctrace');
  await withSession(command, options, (session) => session.run({ seed: 0, faults }, { ...usualRules, untilMs }, { trace }));
  return trace;
}

let fixture: UiFixture;
let failing: string;
let overUdp: Trace;
let overHttp: Trace;
beforeAll(async () => {
  const checks = { expectations: ['at most one role=leader'], fields: { stateFields: ['role'] } };
  const [udp, http] = [
    simulate(starts('takeover.cjs', '0', '1'), { cwd: resolve('test/fixtures'), isInPlace: true, checks }, 20_000, [
      { kind: 'repeat', when: nthOf('start0', 30), ms: 150 },
      { kind: 'lose', when: nthOf('start0', 31), ms: 0 },
      { kind: 'pause', when: nthOf('start0', 33), ms: 50 },
      { kind: 'partition', when: { atMs: 7100 }, who: ['start1'], ms: 1000 },
    ]),
    simulate(starts('commit.cjs', 'coordinator', 'a', 'b'), {}, 1000, [
      { kind: 'lose', when: nthOf('start1', 1), ms: 0 },
      { kind: 'pause', when: { atMs: 200 }, who: ['start0'], ms: 600 },
      { kind: 'crash', when: { atMs: 300 }, who: ['start2'], ms: 200 },
      { kind: 'power', when: { atMs: 990 }, who: ['start1'], ms: 200 },
    ]),
  ];
  [fixture, failing] = await Promise.all([createUiFixture(), udp, http]);
  [overUdp, overHttp] = [loadTrace(failing).trace, loadTrace(await http).trace];
});
afterAll(() => fixture.stop());

const verdict = 'The invariant "at most one role=leader" is violated.';

it('the verdict is a finding at its line, and follows the faults in the outcome', () => {
  const { findings, outcome } = createCheckReport(overUdp, null);
  expect(findings).toMatchObject([{ rule: 'invariant-violated', severity: 'error', message: verdict, place: { line: 9 } }]);
  expect(outcome).toMatch(
    /^Simulated 7\.\d+ s with 4 faults\. At 6\.\d+ s, takeover 0 sends beat to takeover 1, and it arrives again.*violated\.$/,
  );
});

it('equal datagrams keep their arrows when one is repeated, one is lost, and one is cut off', () => {
  const { messages, simulation } = graphOf(overUdp);
  const numbersOf = (fate: number): readonly number[] => [...simulation!.nth].filter((_, message) => messages.fate[message] === fate);
  expect([numbersOf(fateCode.lost), numbersOf(fateCode.unknown)]).toEqual([[31, 36], []]);
  const repeated = messages.send[simulation!.nth.indexOf(30)];
  expect(messages.send.filter((send) => send === repeated)).toHaveLength(2);
});

it('a run without a verdict has its faults, but no finding, no killed node and nothing left', () => {
  expect(headlineWithoutPath(overHttp)).toMatch(/^Simulated 1.00 s with 4 faults: \d+ messages among 3 nodes, 1 not delivered$/);
  expect([collectFindings(overHttp), findLeft(overHttp)]).toEqual([[], []]);
  const arrangement = arrangeTrace(overHttp, defaultDiagramOptions);
  const text = mermaidOf(arrangement.diagram, sliceDiagram(arrangement, arrangement.diagram, 1000));
  expect(text).toMatch(/n1--xn0: yes for GET \/prepare\n {2}Note over n1: connection reset.*n2: crashed.*n2: restarted.*n1: power cut/s);
  expect(text).not.toContain('killed');
});

it('a message can have only the faults of its transport, and none once it is lost', () => {
  const kindsOf = (trace: Trace, message: number): unknown =>
    describePoint(new TraceIndex(trace), arrangeTrace(trace, defaultDiagramOptions), [graphOf(trace).messages.send[message]]).simulated!
      .messages[0].kinds;
  expect([kindsOf(overUdp, 0), kindsOf(overHttp, 0)]).toEqual([
    ['lose', 'delay', 'repeat'],
    ['reset', 'delay'],
  ]);
  expect(kindsOf(overUdp, graphOf(overUdp).simulation!.nth.indexOf(31))).toEqual([]);
});

it('the HTML file opens on the failure, lists all faults as links, and offers no new run', async () => {
  const { page, pageErrors } = await fixture.openTrace(failing, { viewport: { width: 900, height: 500 } });
  await page.locator('.messages .details-summary', { hasText: verdict }).waitFor();
  await page.getByRole('tab', { name: 'Findings' }).click();
  await expect.poll(() => page.locator('.headline:visible').innerText(), { timeout: timeoutMs }).toBe(verdict);
  expect(await page.locator('.outcome.failed').innerText()).toBe('simulated: invariant violated');
  expect(await page.locator('.outcome').evaluate((each) => each.getBoundingClientRect().width)).toBeGreaterThan(150);
  await page.keyboard.press('Shift+E');
  const [download] = await Promise.all([page.waitForEvent('download'), page.getByRole('button', { name: 'SVG' }).click()]);
  expect(readFileSync(await download.path(), 'utf8')).toMatch(/^(?=.*>arrives twice<)(?=.*>message lost<)/s);
  await page.keyboard.press('Escape');
  expect(await page.locator('.faults li').count()).toBe(4);
  await page.getByRole('button', { name: 'takeover 0 pauses for 50.0 ms' }).click();
  await page.getByRole('heading', { name: 'takeover 0: paused for 50.0 ms' }).waitFor();
  expect([await page.locator('.fault-actions').count(), pageErrors]).toEqual([0, []]);
});
