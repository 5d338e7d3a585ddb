// Every report names the same largest part of time, and the parts add up. This is checked on all stored traces.

import { globSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { flowsOf } from '../../../../src/analysis/flows/flows.ts';
import { timeOfFlow } from '../../../../src/analysis/flows/flowTime.ts';
import { partsOfFlow } from '../../../../src/analysis/flows/flowTree.ts';
import { withoutPauses } from '../../../../src/analysis/pausable.ts';
import { collectFindings } from '../../../../src/analysis/rules/collectFindings.ts';
import { timeOfActivities } from '../../../../src/analysis/workload/activityTime.ts';
import { lengthOfSpan, timeOfRequests } from '../../../../src/analysis/workload/requestTime.ts';
import { createCheckReport } from '../../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../../src/host/traces/loadTrace.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import { sumOf } from '../../../../src/model/sumOf.ts';
import { totalTime } from '../../../../src/model/trace/offCpu.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { actionOfPart } from '../../../../src/report/actions.ts';
import { describeFlowTime } from '../../../../src/report/flowSummary.ts';
import { captionOfPart, costOfPart } from '../../../../src/report/mainPart.ts';
import { formatDuration } from '../../../../src/text/format.ts';
import { captionOf } from '../../../../src/viewmodel/activities/captionOf.ts';
import { createStory, storyInputOf } from '../../../../src/viewmodel/run/createStory.ts';
import { root } from '../../../e2e/support/runs.ts';
import { runTimeOf } from '../../../support/runTime.ts';

const fixtures = join(root, 'test/fixtures');
const maxSpans = 20;
const clauseIn = (sentence: string) => /of which .+ went into (?!startup and top-level code).+?(?=\.?$)/.exec(sentence)?.[0];
const expectSum = (ns: number, wholeNs: number, what: string) => expect(Math.abs(ns - wholeNs), what).toBeLessThan(1000);

function checkRun(trace: Trace) {
  const { ofRun } = withoutPauses(createStory(storyInputOf(new TraceIndex(trace)), collectFindings(trace)));
  const report = createCheckReport(trace, null);
  const brief = createCheckReport(trace, null, { isBrief: true });
  const { path, parts } = runTimeOf(trace);
  const stepsNs = sumOf([...path], ({ startNs, endNs }) => endNs - startNs);
  expectSum(totalTime(parts), stepsNs, 'the parts of the path');

  expect(brief.outcome).toBe(report.outcome);
  const clauses = [clauseIn(report.outcome), clauseIn(ofRun.headline)].filter((clause) => clause !== undefined);
  expect(new Set(clauses).size, clauses.join('\n')).toBeLessThan(2);
  if (report.time?.of === 'run') {
    const shown = ofRun.timeSpent.parts;
    expect(shown.map(({ action, ns }) => [action.source, Math.round(ns)])).toEqual(
      report.time.parts.slice(0, shown.length).map(({ place, ns }) => [place, ns]),
    );
    expect(report.time.parts[0].label).toContain(shown[0].action.label);
    if (clauses.length > 0 && !clauses[0].includes('for a CPU:'))
      expect(clauses[0]).toContain(`of which ${formatDuration(report.time.main.ns)} `);
  }
  if (report.workload !== undefined) expect([brief.workload, ofRun.workload?.summary]).toEqual([report.workload, report.workload.summary]);
  return { ofRun, report };
}

function checkRequests(trace: Trace, { ofRun, report }) {
  const requests = withoutPauses(timeOfRequests(trace));
  expectSum(totalTime(requests.parts), requests.ns, 'the parts of all requests');
  if (report.time?.of === 'requests' && report.workload !== undefined) {
    expect(report.workload.summary).toContain(costOfPart(trace, requests.parts[0]));
    expect(report.workload.tables[0].rows[0].label).toBe(report.time.main.label);
  }
  for (const { name, largest } of ofRun.routes.routes) {
    const { parts } = requests.routes.find(({ spans }) => trace.strings[trace.spans.name[spans[0]]] === name);
    if (largest !== null) expect(largest.action).toEqual(actionOfPart(trace, parts[0]));
  }

  const index = new TraceIndex(trace);
  for (const span of requests.spans.slice(0, maxSpans)) {
    const parts = withoutPauses(timeOfActivities(trace, [span]));
    expectSum(totalTime(parts), lengthOfSpan(trace, span), 'the parts of a request');
    const { text } = captionOf(index, span);
    const namesPart = / {2}\d/.test(text);
    if (namesPart) expect(text).toBe(captionOfPart(trace, parts[0]));
  }
}

function checkFlows(trace: Trace) {
  for (const first of flowsOf(trace).slice(0, maxSpans)) {
    const tree = partsOfFlow(trace, first);
    const { parts, totalNs } = timeOfFlow(trace, tree);
    expectSum(totalTime(parts), totalNs, 'the parts of a flow');
    const [sentence = ''] = describeFlowTime(trace, tree);
    if (clauseIn(sentence) !== undefined) expect(sentence).toContain(costOfPart(trace, parts[0]));
    if (tree.length === 1 && parts.length > 0) expect(parts[0].id).toBe(withoutPauses(timeOfActivities(trace, [first]))[0].id);
  }
}

it.each(['rules/{event-loop-blocked,slow-await}/*', 'rules/*/*', 'recorded/**/*', 'editor/[!i]*'])(
  'each report names the same largest part, and the parts add up, in %s @variant %#',
  (pattern) => {
    const files = globSync(`${pattern}.ctrace`, { cwd: fixtures });
    expect(files.length).toBeGreaterThan(5);
    const problems = files.flatMap((file) => {
      const { trace } = loadTrace(join(fixtures, file));
      try {
        checkRequests(trace, checkRun(trace));
        checkFlows(trace);
        return [];
      } catch (error) {
        return [`${file}: ${error.message}`];
      }
    });
    expect(problems).toEqual([]);
  },
  300_000,
);
