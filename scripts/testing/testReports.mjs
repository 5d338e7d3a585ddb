// Reads the reports of a test run: which tests passed, failed, or were skipped without a reason.

import { existsSync, globSync, readFileSync } from 'node:fs';
import { relative } from 'node:path';
import { isPathLeftOut, maySkip } from './skips.mjs';

const folder = 'build/tests';
const slowMs = 2000;

export function reportOf(suite) {
  return `${folder}/${suite}.json`;
}

/** The file with the output of vitest. @type {(suite: string) => string} */
export function logOf(suite) {
  return `${folder}/${suite}.log`;
}

/** Vitest prints errors outside of tests at the end. @type {(suite: string) => string} */
function endOfLog(suite) {
  const lines = readFileSync(logOf(suite), 'utf8').trimEnd().split('\n').slice(-40);
  return [`This is the end of ${logOf(suite)}:`, ...lines].join('\n    ');
}

/** The test files whose paths start with `test/` and this name. */
function testFilesOf(name) {
  return globSync('**/*.test.ts', { cwd: 'test', exclude: ['packages'] }).filter(
    (path) => path.replaceAll('\\', '/').startsWith(name) && !isPathLeftOut(path.replaceAll('\\', '/')),
  );
}

/** Returns the tests of a report as { name, status, error }. A file that failed to load counts as one failed test. */
function testsOf(report) {
  return report.testResults.flatMap((file) =>
    file.assertionResults.length > 0
      ? file.assertionResults.map(({ fullName, status, duration, failureMessages }) => ({
          name: `${relative('test', file.name)}: ${fullName}`,
          fullName,
          duration,
          status,
          error: indent(failureMessages.join('\n')),
        }))
      : [{ name: relative('test', file.name), status: 'failed', error: indent(file.message ?? '') }],
  );
}

function indent(text) {
  if (text === '') return '';
  return text
    .split('\n', 12)
    .map((line) => `\n    ${line}`)
    .join('');
}

/**
 * Returns the counts of a suite, a text for each failed test, and the tests that passed slowly.
 * Tests of the other tier don't count. `exitCode`: of vitest, which also reports errors outside of tests.
 */
export function readResults({ label: suite, paths: names, titles }, exitCode) {
  const files = [...new Set(names.flatMap(testFilesOf))];
  if (!existsSync(reportOf(suite))) {
    return { passed: 0, skipped: 0, failed: Math.max(1, files.length), failures: [`${suite}: did not start. ${endOfLog(suite)}`] };
  }
  const report = JSON.parse(readFileSync(reportOf(suite), 'utf8'));
  const reported = new Set(report.testResults.map((file) => relative('test', file.name)));
  const missing = files
    .filter((file) => !reported.has(file))
    .concat(names.filter((name) => testFilesOf(name).length === 0))
    .map((file) => ({ name: `${file} has no results`, status: 'failed', error: '' }));
  const isSelected = ({ status, fullName }) => status === 'failed' || titles === undefined || titles.test(fullName);
  const tests = [...testsOf(report).filter(isSelected), ...missing];

  const passed = tests.filter((test) => test.status === 'passed');
  const skipped = tests.filter((test) => test.status !== 'passed' && test.status !== 'failed' && maySkip(test.fullName));
  const failed = tests.filter((test) => !passed.includes(test) && !skipped.includes(test));
  const failures = failed.map((test) => `${test.name}${test.error}`);
  if (exitCode !== 0 && failed.length === 0) failures.push(`${suite}: an error outside of the tests. ${endOfLog(suite)}`);
  return {
    passed: passed.length,
    skipped: skipped.length,
    failed: failures.length,
    failures,
    slow: passed.filter(({ duration }) => duration > slowMs),
  };
}
