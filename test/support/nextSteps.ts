// The next step of a trace, as if its program could be started again.

import { collectFindings } from '../../src/analysis/rules/collectFindings.ts';
import type { Trace } from '../../src/model/trace/trace.ts';
import type { NextStep } from '../../src/protocol/nextStep.ts';
import { chooseNextStep, type Evidence } from '../../src/report/nextStep.ts';

export function stepOf(trace: Trace, evidence: Partial<Evidence> = {}): NextStep | null {
  const usual = { findings: collectFindings(trace), hasUnnamedTime: false, hasGrowingMemory: false, canExplore: true };
  return chooseNextStep(trace, { ...usual, ...evidence });
}
