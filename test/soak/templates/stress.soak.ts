// Runs the random tests of templates for longer: 100 kills of a bulk fetch, with and without pages, 20 kills of its workers, and 200 seeds in each lab.
// Also runs all tests of Raft at their full length, and narrates every variant of each lab.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { commandLine, type SoakResult, watchRun } from '../soak.ts';

const labs = ['threads', 'messages', 'agreement', 'cloud'];
/** Its story ends with an uncaught error by design. */
const failingVariant = 'unordered-writes';

const runs: readonly (readonly [template: string, tests: string, variable: string, value: string])[] = [
  ['fetch', 'test/crashes.test.ts', 'KILLS', '100'],
  ['fetch', 'test/redis/*.test.ts', 'KILLS', '20'],
  ['raft', 'test/*.test.ts', 'SCHEDULES', '1000'],
  ...labs.map((lab) => [lab, 'test/*.test.ts', 'SEEDS', '200'] as const),
];

async function narrateAll(lab: string, main: string): Promise<SoakResult> {
  const { stdout } = await watchRun(process.execPath, [main, 'help']);
  const variants = stdout.match(/(?<=^ {2}[^:\n]+: ).+/gm)?.flatMap((names) => names.split(', ')) ?? [];
  const failed: string[] = [];
  for (const variant of variants) {
    const story = await watchRun(process.execPath, [main, variant]);
    if (story.code !== (variant === failingVariant ? 1 : 0) || story.stdout === '') failed.push(variant);
  }
  return {
    text: `${lab}, ${variants.length} variants narrated, failed: ${failed.join(', ') || 'none'}`,
    hasPassed: variants.length > 0 && failed.length === 0,
  };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (const [template, tests, variable, value] of runs) {
    const parent = mkdtempSync(join(tmpdir(), 'template-soak-'));
    const project = join(parent, template);
    await watchRun(process.execPath, [commandLine, 'new', template, project]);
    const { code, stdout } = await watchRun(process.execPath, ['--test', join(project, tests)], undefined, { [variable]: value });
    if (labs.includes(template)) yield await narrateAll(template, join(project, 'src/main.ts'));
    rmSync(parent, { recursive: true });
    const passed = Number(/ pass (\d+)/.exec(stdout)?.[1]);
    const hasPassed = code === 0 && passed > 0;
    yield { text: `${template}, ${tests} with ${variable}=${value}: ${hasPassed ? `${passed} tests passed` : stdout}`, hasPassed };
  }
}
