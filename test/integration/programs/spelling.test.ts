// The programs in test/programs/rules have the same findings if their identifiers get meaningless names.

import { rmSync } from 'node:fs';
import { dirname } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { rules } from '../../../src/analysis/rules/allRules.ts';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { makeFolder } from '../../e2e/support/runs.ts';
import { isTimed } from '../../support/anySpeed.ts';
import { freshTrace } from '../../support/recordRuleProgram.ts';
import { copyRenamed } from '../../support/renamedRuleProgram.ts';
import { announcedIn, corpus } from '../../support/ruleCorpus.ts';
import { byEffort } from '../../support/thorough.ts';

interface Exception {
  /** The kind of name that matters, which the help of the rule must mention. */
  readonly name: string;
  readonly missed?: readonly string[];
  readonly unexpected?: readonly string[];
}

/** Where nothing but a name shows what the code is meant to do. */
const exceptions: Readonly<Record<string, Exception>> = {
  'deadlock/nestedThen.cjs': { name: 'pLimit(2)', missed: ['25: deadlock'], unexpected: ['35: never-settled'] },
  'message-race/numbered.ts': { name: 'lastResult', unexpected: ['18: message-race'] },
  'not-awaited/exit.ts': { name: 'save', missed: ['12: not-awaited'] },
  'not-awaited/leftBehind.mjs': { name: 'start', unexpected: ['47: not-awaited', '48: not-awaited'] },
  'not-awaited/resetFlags.mjs': { name: 'isBatching', unexpected: ['29: not-awaited'] },
  'not-awaited/returned.mjs': { name: 'release', missed: ['12: not-awaited'] },
  'not-awaited/tooEarly.ts': { name: 'connect', missed: ['17: not-awaited'] },
  'possible-deadlock/keyedLocks.ts': { name: 'withLock', missed: ['15: possible-deadlock'] },
  'read-await-write/duplicates.ts': { name: 'insert', missed: ['14: read-await-write'] },
  'read-await-write/indirectHarmless.mjs': { name: 'update', unexpected: ['13: read-await-write'] },
  'read-await-write/sharedState.ts': { name: 'save', missed: ['27: read-await-write'] },
  'resource-exhausted/disposableGuard.ts': { name: 'lock', missed: ['18: resource-exhausted'], unexpected: ['13: exited-early'] },
  'resource-exhausted/drainedPool.ts': { name: 'acquire', missed: ['10: resource-exhausted'], unexpected: ['16: exited-early'] },
  'resource-exhausted/skippedRelease.cjs': { name: 'done', missed: ['14: resource-exhausted'] },
  'unbounded-concurrency/interval.mjs': { name: 'poll', missed: ['23: unbounded-concurrency'] },
};

const usual = [
  'not-awaited/background.ts',
  'read-await-write/hooks.mjs',
  'resource-exhausted/leakedPermit.ts',
  'sequential-awaits/anyName.mjs',
];

it.each(byEffort<readonly string[]>(usual, corpus))('%s has the same rules at the same lines with other names', async (program) => {
  const { missed = [], unexpected = [] } = exceptions[program] ?? {};
  const folder = makeFolder();
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  const findings = collectFindings(await freshTrace(program, { folder: copyRenamed(program, folder) }));
  const expected = announcedIn(program).map((pattern) => pattern.split(': ', 2).join(': '));
  const actual = findings
    .filter(({ rule }) => !isTimed(rule) || rule === dirname(program) || expected.some((each) => each.endsWith(rule)))
    .map(({ location, rule }) => `${location?.line}: ${rule}`);
  expect(expected.filter((each) => !actual.includes(each))).toEqual(missed);
  expect(actual.filter((each) => !expected.includes(each))).toEqual(unexpected);
});

it.each(Object.entries(exceptions))('the help of its rule names the exception of %s', (program, { name }) => {
  expect(corpus).toContain(program);
  expect(rules.find((each) => each.name === dirname(program))?.help).toContain(`\`${name}\``);
});
