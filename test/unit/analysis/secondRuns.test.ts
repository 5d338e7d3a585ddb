// The retries of abandoned work.

import { expect, it } from 'vitest';
import { abandonedWorkOf } from '../../../src/analysis/abandoned/abandonedWork.ts';
import { storedTrace } from '../../support/storedRuleTraces.ts';

it('finds the retry of a request whose start was rounded up in one record and down in the other', () => {
  const trace = storedTrace('continues-after-timeout/request.ts');
  const observations = trace.observations.map((each) => (each.kind === 'callRepeated' ? { ...each, openNs: each.openNs + 1 } : each));
  expect(abandonedWorkOf({ ...trace, observations })).toMatchObject([{ retry: { kind: 'span' }, isHarmful: true }]);
});
