// The critical path and the causes of outgoing HTTP calls.

import { expect, it } from 'vitest';
import { findCauses } from '../../../src/analysis/causes/findCauses.ts';
import { withoutPauses } from '../../../src/analysis/pausable.ts';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { TraceIndex } from '../../../src/layout/traceIndex.ts';
import { linkSecretVariable } from '../../../src/model/contract/launch.ts';
import { anchorOf } from '../../../src/viewmodel/causes/anchor.ts';
import { describeStep } from '../../../src/viewmodel/causes/describeStep.ts';
import { criticalSteps } from '../../../src/viewmodel/run/criticalSteps.ts';
import { startProxy } from '../../support/startProxy.ts';
import { programFiles, traceOfRun } from '../../support/storedRuns.ts';

const withoutPort = (text: string): string => text.replaceAll(/127\.0\.0\.1:\d+/g, 'HOST');
const traceOf = (file: string, rest = {}) => traceOfRun({ files: programFiles('outgoing', file), args: ['--level=full', file], ...rest });

it('the timers between the attempts of a call are back-offs', async () => {
  const trace = await traceOf('retries.mjs');
  const labels = [...withoutPauses(criticalSteps(trace))].map(({ action }) => withoutPort(action.label));
  expect([...new Set(labels.filter((label) => /^retry .*(?:timer|backed)/.test(label)))]).toEqual([
    'retry backed off after HTTP 429 from GET HOST/users/:id',
    'retry backed off after HTTP 503 from GET HOST/stock',
  ]);
  const details = createCheckReport(trace, null).criticalPath.map(({ detail }) => withoutPort(detail ?? ''));
  expect([...new Set(details.filter((detail) => detail.includes('back-off')))]).toEqual([
    'in a back-off after HTTP 429 from GET HOST/users/:id',
    'in a back-off after HTTP 503 from GET HOST/stock',
  ]);
});

it('the causes of a response lead through a proxy into the server', async () => {
  const trace = await traceOf('proxied.mjs', { env: { [linkSecretVariable]: 's3cr3t' }, prepare: startProxy });
  const { waits, sources } = trace;
  const index = new TraceIndex(trace);
  // The lines that await `viaFetch('d')` and `viaHttp('e')`.
  for (const line of [25, 26]) {
    const wait = Array.from(waits.source).findIndex((source) => sources.line[source] === line);
    const { steps } = findCauses(trace, anchorOf(index, { kind: 'wait', index: wait })!.point!);
    const texts = steps.map((step) => withoutPort(describeStep(index, step).text)).filter((text) => /timer|key/.test(text));
    expect(texts.slice(0, 3), `line ${line}`).toEqual([
      expect.stringMatching(/reached proxied.mjs.* through HOST, linked by its key$/),
      expect.stringMatching(/^handle #\d waited for a timer$/),
      expect.stringMatching(/^GET \/[de] reached /),
    ]);
  }
});
