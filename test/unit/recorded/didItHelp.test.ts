// The table of operations of `diff`, on runs before and after a change.

import { PassThrough } from 'node:stream';
import { expect, it } from 'vitest';
import { createDiff, type Diff } from '../../../src/cli/diff/diffReport.ts';
import { diffLines, diffMarkdown } from '../../../src/cli/diff/diffText.ts';
import { estimateTokens } from '../../../src/cli/output/tokenBudget.ts';
import { styleFor } from '../../../src/cli/terminal/style.ts';
import { loadForComparison } from '../../../src/host/traces/loadTrace.ts';
import { observationTypes } from '../../../src/model/facts/observations.ts';
import { replay } from '../../../src/replay/replay.ts';
import { describeComparison } from '../../../src/report/comparison.ts';
import { library, lineOf } from '../../support/libraryRuns.ts';
import { segmentOf, site, testManifest } from '../../support/recordStream.ts';
import { storedRun } from '../../support/storedRuns.ts';

const textOf = (diff: Diff, width = Number.POSITIVE_INFINITY): string =>
  diffLines(diff, { ...styleFor(new PassThrough()), width }).join('\n');

it('leads with the route whose awaits became concurrent, and lists the differences of order after the table', async () => {
  const diff = createDiff(await library(), await library({ IS_PARALLEL: '1' }));
  const figures = { count: 10, medianNs: expect.any(Number), p95Ns: expect.any(Number), commands: 0, failed: 0, refused: 0 };
  const part = { label: expect.stringContaining('lookUp'), place: expect.objectContaining({ line: lineOf('sleep(Number(LOOKUP_MS') }) };
  expect(diff.report.operations[0]).toEqual({ name: 'GET /books', kind: 'request', A: figures, B: figures, change: 'faster', part });
  expect(diff.report.operations.find(({ name }) => name === 'GET /authors')).toMatchObject({ change: 'same', part: null });
  expect(textOf(diff)).toMatch(
    /^GET \/books is [\d.]+ times as fast\.\n.*GET \/authors .* within the spread.*\n\d+ differences? of order.*\n {2}1\. /s,
  );
  expect(diff.report.diverged).toBe(true);
});

it('names the function that computes less, although both runs have the same events', async () => {
  const { report } = createDiff(await library({ LAYOUT_MS: '400' }), await library());
  expect(report.headline).toMatch(/^GET \/books is [\d.]+ times as fast/);
  expect(report.operations[0].part?.label).toContain('layOut');
});

it('names the wait that got longer with its new line, after an edit has moved it', async () => {
  const diff = createDiff(await library(), await library({ LOOKUP_MS: '90' }, '\n\n\n'));
  expect(diff.report.headline).toMatch(/^GET \/books takes \d+% more time/);
  expect(diff.report.operations[0]).toMatchObject({ change: 'slower', part: { place: { line: lineOf('sleep(Number(LOOKUP_MS') + 3 } } });
  expect(diff.comparison.operations[0].part!.A).toBeGreaterThan(170e6);
  expect(diffMarkdown(diff)).toMatch(/^\|GET \/books\|10 → 10\|.*\|\+\d+%\|.*library\.mjs:\d+\)\|$/m);
  expect(textOf(diff, 80)).toMatch(/^ {2}GET \/books .*\n {4}lookUp/m);
});

it('leads with a shorter startup as one sample, and folds the lines with a timestamp, a pid or a port', async () => {
  const diff = createDiff(await library({ WARM_MS: '3000', WARMS_IN_TURN: '1' }), await library({ WARM_MS: '3000' }));
  const startup = diff.report.operations.find(({ kind }) => kind === 'startup');
  expect(startup).toMatchObject({ A: { count: 1 }, change: 'unknown', part: { place: { line: lineOf('sleep(Number(WARM_MS') } } });
  expect(diff.report.headline).toMatch(/^The startup took .* instead of .* \(one sample\)\.$/);
  expect(diff.report.outputs).toMatchObject(
    [/starting as/, /listening on/].map((text) => ({ folded: true, lines: { A: expect.stringMatching(text) } })),
  );
  expect(textOf(diff)).not.toContain('listening on');
});

it('counts the commands of an operation whose time stays within the spread', async () => {
  const { report } = createDiff(await library({ AUTHORS: '6' }), await library());
  expect(report.operations[0]).toMatchObject({ name: 'GET /authors', A: { commands: 6 }, B: { commands: 1 }, change: 'same' });
  expect(report.headline).toMatch(/^GET \/authors sends 1 command instead of 6\./);
});

it('leads with a route that fails now, and does not praise its speed', async () => {
  const diff = createDiff(await library(), await library({ IS_BROKEN: '1' }));
  expect(diff.report.headline).toBe('GET /books failed in B (10 of 10), but not in A.');
  expect(textOf(diff)).not.toMatch(/as fast|less time/);
});

it('leads with the order for the two runs of a search', async () => {
  const [A, B] = [await library(), await library({ IS_PARALLEL: '1' })].map((path) => ({ ...loadForComparison(path), isOfSearch: true }));
  const { headline, leading, differences } = describeComparison({ A, B });
  expect([headline, leading]).toEqual(['The runs behaved differently.', differences.length]);
});

it('compares the largest parts of a script, after the results that it has printed', async () => {
  const script = (ms: number, prefix: string) => {
    const source = `${prefix}import { setTimeout as sleep } from 'node:timers/promises';
async function fetchRates() { await sleep(${ms}); }
async function save() { await sleep(300); }
await fetchRates();
await save();
console.log('waited', ${ms});`;
    return storedRun({ files: { 'import.mjs': source }, args: ['import.mjs'] });
  };
  const diff = createDiff(await script(2500, ''), await script(200, '\n'));
  const parts = diff.report.operations.filter(({ kind, name }) => kind === 'part' && name.includes('timer'));
  expect(parts).toMatchObject([3, 4].map((line) => ({ A: { count: 1 }, B: { count: 1 }, change: 'unknown', part: { place: { line } } })));
  expect(textOf(diff)).toMatch(/^The runs printed different output\..*1\. A printed "waited 2500".*\nThe run took .* \(one sample\)\./s);
});

it('compares waits by their lines only while their file is unchanged', () => {
  const runOf = (fileKey: string, timersMs: readonly number[]) => {
    let nowNs = 1e6;
    const segment = segmentOf({}, (records) => {
      records.string('Timeout');
      const [first, ...others] = timersMs.map((_, at) => site('call', 'setTimeout', at + 1));
      records.sourceFile('/app/app.ts', [{ ...first, fileKey }, ...others]);
      for (const [at, ms] of timersMs.entries()) {
        records.createdAt(at + 1);
        records.asyncInit(nowNs, at + 2, 1, at + 1);
        if (at > 0) records.asyncAfter(nowNs, at + 1);
        nowNs += ms * 1e6;
        records.asyncBefore(nowNs, at + 2);
      }
      records.asyncAfter(nowNs, timersMs.length + 1);
      records.end(nowNs, 0, 0);
    });
    return { trace: replay({ ...testManifest, ended: { atNs: nowNs, code: 0, signal: null } }, [segment]), damage: null };
  };
  const waitsOf = (B: ReturnType<typeof runOf>) =>
    describeComparison({ A: runOf('first', [900, 400]), B })
      .operations.filter(({ kind, name }) => kind === 'part' && name.includes('timer'))
      .map(({ name, part }) => [name.endsWith('on several lines'), Math.round(part!.A / 1e6), Math.round(part!.B / 1e6)]);

  expect(waitsOf(runOf('edited', [5, 900, 400]))).toEqual([[true, 1300, 1305]]);
  expect(waitsOf(runOf('first', [300, 400]))).toEqual([
    [false, 900, 300],
    [false, 400, 400],
  ]);
});

it('keeps the Markdown of many operations with long names within 2,000 tokens', async () => {
  const { report, comparison } = createDiff(await library(), await library({ IS_PARALLEL: '1' }));
  const long = '|<b>@x'.repeat(500);
  const operations = Array.from({ length: 300 }, () => ({ ...comparison.operations[0], name: long }));
  const differences = Array.from({ length: 50 }, () => ({ ...report.differences[0], message: long }));
  for (const leading of [0, 2, 50]) {
    const texts = { headline: long, missing: [long], traces: { A: 'a'.repeat(999), B: 'b'.repeat(999) } };
    const markdown = diffMarkdown({
      report: { ...report, ...texts, differences },
      comparison: { ...comparison, operations, leading, summary: long },
    });
    expect(estimateTokens(markdown)).toBeLessThanOrEqual(2000);
    expect(markdown).not.toContain('<b>');
  }
});

it('says how much of the difference of two single samples is the work of the tracer', () => {
  const { code, fields } = observationTypes.tracerWork;
  const runOf = (tracerMs: number, timerMs: number) => {
    const endNs = (tracerMs + timerMs) * 1e6;
    const segment = segmentOf({}, (records) => {
      records.string('Timeout');
      records.sourceFile('/app/app.ts', [site('call', 'setTimeout', 1)]);
      records.observation(tracerMs * 1e6, code, 0, fields.encode({ work: 'instrument', startNs: 0 }));
      records.createdAt(1);
      records.asyncInit(tracerMs * 1e6, 2, 1, 1);
      records.asyncBefore(endNs - 1000, 2);
      records.asyncAfter(endNs, 2);
      records.end(endNs, 0, 0);
    });
    return { trace: replay({ ...testManifest, ended: { atNs: endNs, code: 0, signal: null } }, [segment]), damage: null };
  };
  expect(describeComparison({ A: runOf(2100, 3000), B: runOf(100, 500) }).headline).toMatch(
    /^The run took 600 ms instead of 5\.10 s \(one sample\), but 2\.00 s of that difference is waiting for a CPU or work of the tracer\./,
  );
});
