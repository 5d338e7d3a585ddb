// Runs the sample project with all supported test runners, their versions, pools, compilers and coverage providers.

import { checkJudgement, judgedRunners } from '../../support/runners/checkJudgement.ts';
import { checkRunner } from '../../support/runners/checkRunner.ts';
import { checkSelection } from '../../support/runners/checkSelection.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import { jest, mocha, nodeTest, playwright, type Setup, vitest } from '../../support/runners/setups.ts';
import { attempt, type SoakResult } from '../soak.ts';

type Variants = Readonly<Record<string, Setup>>;

const vitestCoverage = (provider: string): Setup => vitest('--coverage', '--coverage.reportOnFailure', `--coverage.provider=${provider}`);
const vitestVariants: Variants = {
  ...Object.fromEntries(['forks', 'threads', 'vmForks', 'vmThreads'].map((pool) => [pool, vitest(`--pool=${pool}`)])),
  'V8 coverage': vitestCoverage('v8'),
};
const jestVariants: Variants = {
  'babel-jest': jest('babel-jest'),
  'ts-jest': jest('ts-jest'),
  'swc in workers': jest('swc', '--maxWorkers=2'),
  'native ESM': jest('esm'),
  'Istanbul coverage': jest('babel-jest', '--coverage'),
  'V8 coverage': jest('babel-jest', '--coverage', '--coverageProvider=v8'),
};

const matrix = [
  ['Vitest 5', 'current', { ...vitestVariants, 'Istanbul coverage': vitestCoverage('istanbul') }],
  ['Vitest 4', 'previous', vitestVariants],
  ['Vitest 3', 'oldest', vitestVariants],
  ['Jest 30', 'current', jestVariants],
  ['Jest 29', 'previous', jestVariants],
  ['node:test', 'current', { processes: nodeTest }],
  ['Mocha', 'current', { serial: mocha(), parallel: mocha('--parallel', '--jobs=2') }],
  ['Playwright Test', 'current', { ESM: playwright('module'), CommonJS: playwright('commonjs') }],
] as const;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (const [runner, versions, variants] of matrix) {
    const packages = ensureRunners(versions);
    for (const [name, setup] of Object.entries(variants)) yield attempt(`${runner}, ${name}`, () => checkRunner(setup, packages));
    yield attempt(`${runner}, test at the cursor`, () => checkSelection(Object.values(variants)[0], packages));
  }
  for (const [name, runner] of Object.entries(judgedRunners))
    yield attempt(`${name}, failed tests and hooks`, () => checkJudgement(runner, ensureRunners('current')));
  yield attempt('Jest 29, failed tests and hooks', () => checkJudgement(judgedRunners.Jest, ensureRunners('previous')));
}
