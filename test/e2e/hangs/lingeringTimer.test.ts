// The advice for a timeout that delays the exit fits the way in which it was created.

import { expect, it } from 'vitest';
import { collectFindings } from '../../../src/analysis/rules/collectFindings.ts';
import { translateText } from '../../../src/text/translate.ts';
import { recordProject } from '../../support/runners/checkJudgement.ts';
import { root } from '../support/runs.ts';

it('a timer of timers/promises that has lost a race is a warning, with advice to pass a signal', async () => {
  const lines = [
    "import { setTimeout } from 'node:timers/promises';",
    "async function giveUp() { await setTimeout(2000); throw new Error('late'); }",
    "await Promise.race([giveUp(), 'ready']);",
  ];
  const findings = collectFindings(await recordProject(['app.mjs'], root, { 'app.mjs': lines.join('\n') }));
  const { severity, location, suggestion } = findings.find(({ rule }) => rule === 'keeps-process-open')!;
  expect([severity, location?.line, translateText(suggestion!)]).toEqual(['warning', 2, expect.stringContaining('signal')]);
});
