// The programs in test/programs/rules, and the comparison of their findings with their comments.

import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Finding } from '../../src/analysis/findings/finding.ts';
import { loadInvariants } from '../../src/host/traces/loadInvariants.ts';
import { loadTrace } from '../../src/host/traces/loadTrace.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import { translateText } from '../../src/text/translate.ts';
import { programs } from '../e2e/support/runs.ts';

export const corpusFolder: string = join(programs, 'rules');

/** `deadlock/twoLocks.ts`. Each folder is named after a rule. */
export const corpus: readonly string[] = readdirSync(corpusFolder).flatMap((rule) =>
  readdirSync(join(corpusFolder, rule))
    .filter((file) => /\.[cm]?[jt]s$/.test(file))
    .map((file) => `${rule}/${file}`),
);

/** The first line of a program that has invariants. */
const invariantsOption = /^\/\/ --invariants ([^\s,]+)/;

export function sourceOf(program: string): string {
  return readFileSync(join(corpusFolder, program), 'utf8');
}

/** Loads a trace of the program, with its invariants. */
export function loadTraceOf(program: string, path: string): Trace {
  const file = invariantsOption.exec(sourceOf(program))?.[1];
  const invariants = file === undefined ? undefined : loadInvariants(join(corpusFolder, dirname(program), file));
  return Object.assign(loadTrace(path).trace, { invariants });
}

export interface Verdict {
  /** Announced by a comment, and among the first three findings, or as many as are announced. */
  readonly found: readonly string[];
  readonly missed: readonly string[];
  readonly unexpected: readonly string[];
}

export function judge(program: string, findings: readonly Finding[]): Verdict {
  const actual = findings.map(({ location, rule, message }) => `${location?.line}: ${rule}: ${translateText(message)}`);
  const expected = announcedIn(program);
  const found = expected.filter((pattern) => actual.slice(0, Math.max(3, expected.length)).some((text) => matches(text, pattern)));
  return {
    found,
    missed: expected.filter((pattern) => !found.includes(pattern)),
    unexpected: actual.filter((text) => !expected.some((pattern) => matches(text, pattern))),
  };
}

/** `// finds: never-settled: load never settled…`, where `…` stands for any text. */
export function announcedIn(program: string): readonly string[] {
  const lines = sourceOf(program).split('\n');
  return lines.flatMap((line, at) =>
    line
      .split('// finds: ')
      .slice(1)
      .map((text) => `${at + 1}: ${text.trim()}`),
  );
}

export function matches(text: string, pattern: string): boolean {
  return new RegExp(`^${pattern.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&').replaceAll('…', '.*')}$`, 's').test(text);
}
