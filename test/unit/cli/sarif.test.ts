// The texts of a SARIF log, against sections 3.11.5 and 3.11.6 of the standard and the limits of GitHub code scanning.

import { describe, expect, it } from 'vitest';
import type { CheckReport } from '../../../src/cli/check/checkReport.ts';
import { lineHashes } from '../../../src/cli/check/lineHashes.ts';
import { sarifLog } from '../../../src/cli/check/sarif.ts';

const place = { file: '/app/a.ts', line: 1, column: 1 };
const name = 'GET /users/{0} [doc](http://127.0.0.1/x) \\';
const finding = {
  rule: 'deadlock',
  severity: 'error',
  message: name,
  suggestion: null,
  place,
  related: [{ message: 'a[0] waits', place }],
};
const report = { findings: [finding], missing: [name] } as unknown as CheckReport;
const [run] = JSON.parse(
  JSON.stringify(
    sarifLog(report, { version: '1', root: 'file:///app/', uriOf: () => 'a.ts', textOf: () => ' a\nb\n  \t\tc\n d', program: place }),
  ),
).runs;
const escaped = 'GET /users/{{0}} \\[doc\\](http://127.0.0.1/x) \\\\';

it('keeps names as text, and links each related location from the message', () => {
  expect(run.results[0].message.text).toBe(`${escaped}\n[a\\[0\\] waits](1)`);
  expect(run.invocations[0].toolExecutionNotifications[0].message.text).toBe(`Missing from the trace: ${escaped}`);
});

it('has descriptions of at most 1,000 characters', () => {
  const lengths = run.tool.driver.rules.map((rule: { fullDescription: { text: string } }) => rule.fullDescription.text.length);
  expect(Math.max(...lengths)).toBeLessThanOrEqual(1000);
});

it('has the hash of the line beside the fingerprint of the finding', () => {
  expect(run.results[0].partialFingerprints).toEqual({ 'finding/v1': expect.any(String), primaryLocationLineHash: '271789c17abda88f:1' });
});

// The expected hashes are those that the tests of github/codeql-action state for these texts.
describe('the hash of a line', () => {
  const hashesOf = (text: string, ...lines: readonly number[]): readonly unknown[] => lines.map((line) => lineHashes(text)[line - 1]);

  it('is that of GitHub for an empty file, and without leading zeros', () => {
    expect(lineHashes('')).toEqual(['c129715d7a2bc9a3:1']);
    expect(hashesOf(' a\nb\n  \t\tc\n d', 2, 4, 5)).toEqual(['54703d4cd895b18:1', 'a23a3dc5e078b07b:1', undefined]);
  });

  it.each(['\n', '\r', '\r\n'])('is the same with the line break %j', (end) => {
    const text = [' hello; \t', 'world!!!', '', '', '  \t\tGreetings', ' End', ''].join(end);
    expect(hashesOf(text, 1, 4, 7)).toEqual(['e9496ae3ebfced30:1', 'e20e36e16fcb0cc8:1', 'c129715d7a2bc9a3:1']);
  });

  it('numbers the lines that start with the same 100 characters', () => {
    const text = 'Lorem ipsum dolor sit amet.\n'.repeat(10);
    expect(hashesOf(text, 1, 6, 8)).toEqual(['a7f2ff13bc495cf2:1', 'a7f2ff13bc495cf2:6', 'a9cf91f7bbf1862b:1']);
  });
});
