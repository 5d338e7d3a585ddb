// The text of `check` for traces that a trigger has saved.

import { expect, it } from 'vitest';
import { createCheckReport } from '../../../src/cli/checkReport.ts';
import { checkLines } from '../../../src/cli/checkText.ts';
import { styleFor } from '../../../src/cli/style.ts';
import { replay } from '../../../src/replay/replay.ts';
import { testManifest } from '../../support/recordStream.ts';
import { segmentsFromText } from '../../support/traceFromText.ts';

const trigger = { kind: 'slow-request', atNs: 1e9, durationNs: 900e6, detail: 'GET /cart' } as const;
const segments = segmentsFromText('A: init(t,Timeout)     before(t) a after(t)');

it('a saved trace without findings starts with its trigger', () => {
  const report = createCheckReport(replay({ ...testManifest, trigger }, segments), null);
  expect(checkLines(report, styleFor(process.stdout))[0]).toMatch(/^Saved because GET \/cart took 900 ms/);
});
