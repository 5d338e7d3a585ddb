// Counts the found, missed and false findings of each rule in fresh recordings of test/programs/rules. Needs a quiet machine.

import { dirname } from 'node:path';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { freshTrace } from '../../support/recordRuleProgram.ts';
import { corpus, judge, type Verdict } from '../../support/ruleCorpus.ts';
import type { SoakResult } from '../soak.ts';

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (const [rule, programs] of Map.groupBy(corpus, dirname)) {
    const verdicts: Verdict[] = [];
    for (const program of programs) verdicts.push(judge(program, collectFindings(await freshTrace(program))));
    const [found, missed, unexpected] = (['found', 'missed', 'unexpected'] as const).map((key) => verdicts.flatMap((each) => each[key]));
    const counts = `${rule}: ${programs.length} programs, ${found.length} found, ${missed.length} missed, ${unexpected.length} false`;
    yield { text: [counts, ...missed, ...unexpected].join('\n    '), hasPassed: missed.length + unexpected.length === 0 };
  }
}
