// The texts of a SARIF log, against sections 3.11.5 and 3.11.6 of the standard and the limits of GitHub code scanning.

import { expect, it } from 'vitest';
import type { CheckReport } from '../../../src/cli/check/checkReport.ts';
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
  JSON.stringify(sarifLog(report, { version: '1', root: 'file:///app/', uriOf: () => 'a.ts', program: place })),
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
