// Overhead on a test runner: CPU time of Vitest with 4 files and 40 tests, including the launcher and its report.

import { appendFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BenchmarkResult } from './benchmarkResult.ts';
import { compareBuilds, control } from './compareBuilds.ts';
import { measurePairs, traced, type Variant } from './pairs.ts';
import { referenceBuild, root } from './reference.ts';

const shop = `export async function loadItem(name: string): Promise<string> {
  await new Promise((resolve) => setImmediate(resolve));
  return name;
}
`;
const tests = `import { expect, it } from 'vitest';
import { loadItem } from './shop.ts';
for (let test = 0; test < 10; test++) it('loads ' + test, async () => {
  expect(await Promise.all(Array.from({ length: 10 }, () => loadItem('tea')))).toHaveLength(10);
});
`;

let edits = 0;

function createProject(parent: string, state: 'warm' | 'edited' | 'cold'): Variant {
  const cwd = mkdtempSync(join(parent, 'project-'));
  const cache = join(cwd, '.cache');
  mkdirSync(join(cwd, 'node_modules'));
  symlinkSync(join(root, 'node_modules/vitest'), join(cwd, 'node_modules/vitest'));
  writeFileSync(join(cwd, 'package.json'), '{"type":"module"}');
  writeFileSync(join(cwd, 'shop.ts'), shop);
  for (const name of 'abcd') writeFileSync(join(cwd, `${name}.test.ts`), tests);
  const prepare = (): void => {
    if (state === 'edited') appendFileSync(join(cwd, 'shop.ts'), `export const edit${edits++} = 1;\n`);
    if (state === 'cold') rmSync(cache, { recursive: true, force: true });
  };
  return { command: [process.execPath, 'node_modules/vitest/vitest.mjs', 'run'], cwd, environment: { XDG_CACHE_HOME: cache }, prepare };
}

export async function benchmark(): Promise<readonly BenchmarkResult[]> {
  const reference = referenceBuild();
  const folder = mkdtempSync(join(tmpdir(), 'trace-concurrency-bench-'));
  const variant = (build: string, state: Parameters<typeof createProject>[1]): Variant =>
    traced(build, folder, [], createProject(folder, state));
  const variants = {
    alone: createProject(folder, 'warm'),
    again: createProject(folder, 'warm'),
    warm: variant(root, 'warm'),
    oldWarm: variant(reference, 'warm'),
    edited: variant(root, 'edited'),
    oldEdited: variant(reference, 'edited'),
    cold: variant(root, 'cold'),
    oldCold: variant(reference, 'cold'),
  };
  try {
    // Fills the caches.
    await measurePairs(variants, 1);
    const seconds = await measurePairs(variants);
    return [
      control('Vitest', seconds),
      ...compareBuilds('Vitest: warm', [seconds.alone, seconds.warm, seconds.oldWarm], 1.25),
      ...compareBuilds('Vitest: after an edit', [seconds.alone, seconds.edited, seconds.oldEdited], 1.35),
      ...compareBuilds('Vitest: empty cache', [seconds.alone, seconds.cold, seconds.oldCold]),
    ];
  } finally {
    rmSync(folder, { recursive: true });
  }
}
