// The text of `check` for traces that a trigger has saved.

import { expect, it } from 'vitest';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { checkLines } from '../../../src/cli/check/checkText.ts';
import { styleFor } from '../../../src/cli/terminal/style.ts';
import type { RunManifest } from '../../../src/model/contract/launch.ts';
import { replay } from '../../../src/replay/replay.ts';
import { testManifest } from '../../support/recordStream.ts';
import { segmentsFromText } from '../../support/traceFromText.ts';

const trigger = { kind: 'slow-request', atNs: 1e9, durationNs: 900e6, detail: 'GET /cart' } as const;
const segments = segmentsFromText('A: init(t,Timeout)     before(t) a after(t)');

it('a trace that was saved while the program ran has no critical path, which would lead to an arbitrary moment', () => {
  const stepsOf = (manifest: RunManifest): number => createCheckReport(replay(manifest, segments), null).criticalPath.length;
  expect(stepsOf(testManifest)).toBeGreaterThan(0);
  expect(stepsOf({ ...testManifest, trigger })).toBe(0);
});

it('a saved trace without findings starts with its trigger', () => {
  const report = createCheckReport(replay({ ...testManifest, trigger }, segments), null);
  expect(checkLines(report, styleFor(process.stdout))[0]).toMatch(/^Saved because GET \/cart took 900 ms/);
});
