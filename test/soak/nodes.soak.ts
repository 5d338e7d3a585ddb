// Runs the test files that depend on the version of Node.js on the supported versions that `npm test` leaves out.
// Then judges fresh recordings of all rule programs on those versions, which needs a quiet machine.

import { ensureOtherNodes } from '../../scripts/installing/ensureNodes.mjs';
import { checkAtAnySpeed } from '../support/recordRuleProgram.ts';
import { corpus } from '../support/ruleCorpus.ts';
import { findTestFiles, runSuites } from './runSuites.ts';
import type { SoakResult } from './soak.ts';

async function judgeCorpus(version: string, node: string): Promise<SoakResult> {
  const problems: string[] = [];
  for (const program of corpus) {
    const { missed, unexpected } = await checkAtAnySpeed(program, node);
    problems.push(...missed.map((text) => `missed in ${program}: ${text}`), ...unexpected.map((text) => `false in ${program}: ${text}`));
  }
  const counts = `Node ${version}: ${corpus.length} rule programs, ${problems.length} missed or false findings`;
  return { text: [counts, ...problems].join('\n    '), hasPassed: problems.length === 0 };
}

export async function* soak(): AsyncGenerator<SoakResult, void> {
  yield await runSuites(findTestFiles(/\bnodes\b.* from '.*\/support\/nodes\.ts'/), { TEST_OTHER_NODES: 'true' });
  // These run after the tests, because a busy machine changes the order of the timers in some programs.
  // They run one at a time, because the launcher takes every child of its process for a part of its run.
  for (const [version, node] of Object.entries<string>(ensureOtherNodes())) yield await judgeCorpus(version, node);
}
