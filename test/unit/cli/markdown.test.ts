// The size limit of `check --markdown`, and its handling of untrusted texts.

import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import type { CheckReport, ReportedFinding } from '../../../src/cli/check/checkReport.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { checkMarkdown } from '../../../src/cli/check/markdown.ts';
import { markdownText } from '../../../src/cli/output/markdownText.ts';
import { estimateTokens } from '../../../src/cli/output/tokenBudget.ts';
import { byEffort } from '../../support/thorough.ts';
import { traceFromText } from '../../support/traceFromText.ts';

const failed = createCheckReport(traceFromText('A: enter(f) throw(f) unhandled exit'), null);

function reportOf(text: string, length: number): CheckReport {
  const many = <Item>(item: (at: number) => Item): Item[] => Array.from({ length }, (_, at) => item(at));
  const place = { file: text, line: 1, column: 1 };
  const related = many(() => ({ message: text, place }));
  const finding: ReportedFinding = { ...failed.findings[0], severity: 'error', message: text, suggestion: text, place, related };
  return {
    ...failed,
    outcome: `${text}.`,
    findings: many((at) => ({ ...finding, evidence: [`w${at}`] })),
    time: { of: 'run', ns: 1, main: null, parts: many((at) => ({ kind: 'wait', label: text + at, place, ns: 1 })) },
    missing: many(() => text),
  };
}

it('stays within 2,000 tokens, shows the first finding, and counts the omitted ones', async () => {
  const texts = fc.oneof(fc.string(), fc.string({ unit: 'binary' }), fc.constantFrom('@', '龘', ' the'));
  await fc.assert(
    fc.property(texts, fc.integer({ min: 1, max: 300 }), fc.integer({ min: 1, max: 50 }), (part, times, count) => {
      const markdown = checkMarkdown(reportOf(part.repeat(times), count), [part.repeat(times)]);
      expect(estimateTokens(`${markdown}\n`)).toBeLessThanOrEqual(2000);
      expect(markdown).toContain('(evidence: w0)');
      expect(markdown.match(/^- \*\*error/gm)!.length + Number(/^Not shown: (\d+)/m.exec(markdown)?.[1] ?? 0)).toBe(count);
    }),
    { numRuns: byEffort(8, 100), examples: [['龘', 300, 50]] },
  );
});

it('continues with the first omitted finding on the next page', () => {
  const page = (offset: number): string =>
    checkMarkdown(reportOf('a', 50), [], { maxTokens: 2000, offset, describeNext: (next) => `next ${next}` });
  const ids = (page(0) + page(Number(/next (\d+)/.exec(page(0))![1]))).match(/w\d+/g)!;
  expect(ids).toEqual(ids.map((_, at) => `w${at}`));
});

it('counts a token for each byte of an unknown word', () => {
  expect(estimateTokens('龘 qzxj.')).toBe(9);
});

it('disables links, HTML, mentions, headings and invisible characters', () => {
  expect(markdownText('![a](http://b) <i> @c\n# d\u{e0041}', 100)).toBe('!\\[a\\](http&#58;//b) \\<i\\> @&#8203;c \\# d\ufffd');
});
