// Repeats the test files that use random data, with another seed in each round.

import { findTestFiles, runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

const seconds = Number(process.env.SOAK_SECONDS ?? 300);

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const files = findTestFiles(/'fast-check'|\/support\/seed\.ts'/);
  const endMs = performance.now() + seconds * 1000;
  do yield await runSuites(files);
  while (performance.now() < endMs);
}
