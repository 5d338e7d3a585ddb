// What the totals and findings of a run say if a part of it has no records.

import { describe, expect, it } from 'vitest';
import { criticalPath } from '../../../../src/analysis/path/criticalPath.ts';
import { collectFindings } from '../../../../src/analysis/rules/collectFindings.ts';
import { summarize } from '../../../../src/analysis/summary/summary.ts';
import { totalsOfTrace } from '../../../../src/analysis/summary/totalsOfTrace.ts';
import { summaryLines } from '../../../../src/cli/summary/summaryText.ts';
import { TraceIndex } from '../../../../src/layout/traceIndex.ts';
import type { RunManifest } from '../../../../src/model/contract/launch.ts';
import type { Trace } from '../../../../src/model/trace/trace.ts';
import { activityOutcomes, codeOf, type GapReason, gapReasons, type SpanKind, spanKinds } from '../../../../src/model/vocabulary.ts';
import type { RecordWriter } from '../../../../src/model/wire/recordWriter.ts';
import { replay } from '../../../../src/replay/replay.ts';
import { translateText } from '../../../../src/text/translate.ts';
import { describeLane } from '../../../../src/viewmodel/detail/describeLane.ts';
import { noColors } from '../../../support/noColors.ts';
import { segmentOf, site, testManifest } from '../../../support/recordStream.ts';
import { headlineWithoutPath } from '../../../support/runTime.ts';

const second = 1e9;
const stopped = { ended: { atNs: 10 * second, code: null, signal: 'SIGINT' } };
const exited = { ended: { atNs: 10 * second, code: 0, signal: null } };

/** The run takes 10 s. */
function traceOf(write: (records: RecordWriter) => void, manifest: Partial<RunManifest> = stopped): Trace {
  const segment = segmentOf({}, (records) => {
    records.sourceFile('/app/app.ts', [site('async function', 'f', 1)]);
    records.turnEnd(0);
    write(records);
    records.turnEnd(10 * second);
  });
  return replay({ ...testManifest, ...manifest }, [segment]);
}

function addGap(records: RecordWriter, fromSecond: number, toSecond: number, reason: GapReason = 'expired'): void {
  records.gapStart(fromSecond * second, codeOf(gapReasons, reason));
  records.checkpoint(toSecond * second, { ...records.state, records: toSecond * 100, lost: 0, strings: 0, sites: 1, shared: 0, series: 0 });
}

function addActivity(records: RecordWriter, kind: SpanKind, atSecond: number): void {
  records.activityStart(atSecond * second, 1, codeOf(spanKinds, kind), 'a');
  records.activityEnd(atSecond * second + 1, 1, codeOf(spanKinds, kind), 'a', 0, codeOf(activityOutcomes, 'succeeded'), '', 0);
}

it('the critical path does not call the gap between two runs of an interval a wait', () => {
  const trace = traceOf((records) => {
    const tick = (atSecond: number): void => {
      records.asyncBefore(atSecond * second, 5);
      records.asyncAfter(atSecond * second + 1000, 5);
    };
    records.string('Timeout');
    records.asyncInit(1000, 5, 1, 1);
    records.turnEnd(2000);
    tick(1);
    addGap(records, 2, 7);
    for (const atSecond of [8, 9]) tick(atSecond);
  }, exited);
  expect([...criticalPath(trace)][0].startNs).toBe(7 * second);
});

describe('the headline', () => {
  it.each<[string, SpanKind, Partial<RunManifest>]>([
    ['Handled 1 request in the 2.00 s that were recorded', 'request', stopped],
    ['1 test passed in the 2.00 s that were recorded', 'test', exited],
    ['At least 1 request so far', 'request', {}],
  ])('after a gap is "%s"', (headline, kind, manifest) => {
    const trace = traceOf((records) => {
      addGap(records, 0, 8);
      addActivity(records, kind, 9);
    }, manifest);
    expect(headlineWithoutPath(trace)).toBe(headline);
  });

  it('gives a lower bound if several threads have served requests, because their gaps differ', () => {
    const main = segmentOf({}, (records) => addActivity(records, 'request', 1));
    const worker = segmentOf({ threadId: 1 }, (records) => {
      addActivity(records, 'request', 1);
      records.gapStart(3 * second, codeOf(gapReasons, 'rate'));
    });
    expect(headlineWithoutPath(replay({ ...testManifest, ...stopped }, [main, worker]), [])).toBe('Handled at least 2 requests in 10.0 s');
  });

  it('does not count the time of a pause that lasts until the end', () => {
    const segment = segmentOf({}, (records) => {
      addActivity(records, 'request', 1);
      records.gapStart(3 * second, codeOf(gapReasons, 'paused'));
    });
    expect(headlineWithoutPath(replay({ ...testManifest, ...stopped }, [segment]), [])).toBe(
      'Handled 1 request in the 3.00 s that were recorded',
    );
  });
});

describe('a thread that ran for half of its recorded time', () => {
  const trace = traceOf((records) => {
    addGap(records, 0, 8);
    records.promise(0);
    records.enter(8 * second, 1);
    records.exit(9 * second, records.tasks);
  });

  it('has that share in the summary', () => {
    const lines = summaryLines(summarize(totalsOfTrace(trace)), { colors: noColors, width: 80, showPath: String });
    expect(lines.join('\n')).toMatch(/lifetime +recorded +in callbacks\n.* 10\.0 s +2\.00 s +1\.00 s +50%/);
  });

  it('has that time in its details, beside the time that was not recorded', () => {
    const { facts } = describeLane(new TraceIndex(trace), trace.threads[0].lane);
    expect(facts.slice(2, 6).map(({ name, value }) => `${name}: ${value[0].text}`)).toEqual([
      'running: 1.00 s · 10%',
      'waiting for a CPU: not measured',
      'idle: 1.00 s · 10%',
      'not recorded: 8.00 s · 80%',
    ]);
  });
});

it.each<[GapReason[], boolean]>([
  [['expired'], true],
  [['stackOverflow'], false],
  [['expired', 'paused'], false],
])('the finding about an open request with the gaps %j advises a longer --keep: %s', (reasons, advises) => {
  const trace = traceOf((records) => {
    records.activityStart(0, 1, codeOf(spanKinds, 'request'), 'GET /');
    for (const [at, reason] of reasons.entries()) {
      addGap(records, 2 * at + 1, 2 * at + 2, reason);
      records.activityStart((2 * at + 2) * second, 1, codeOf(spanKinds, 'request'), 'GET /');
    }
  });
  const advice = translateText(collectFindings(trace).find(({ id }) => id === 'openRequest GET /')!.suggestion!);
  expect([advice.includes('is unknown'), advice.includes('--keep')]).toEqual([true, advises]);
});
