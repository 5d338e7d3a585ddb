// Which finding takes the place of the verdict above the picture.

import { expect, it } from 'vitest';
import { hasVerdictLine } from '../../../webview/panels/run/findingLine.ts';

it.each([
  [18, false],
  [1, true],
])('with an information at line %i and a headline that blames line 18, the line has the verdict: %s', (line, hasVerdict) => {
  const headline = '2.89 s, of which 586 ms went into waiting for Postgres in listPosts (main.mjs:18)';
  const findings = [{ severity: 'information', location: { file: '/app/main.mjs', line, column: 1 } }];
  expect(hasVerdictLine({ headline, isAboutDuration: true, findings })).toBe(hasVerdict);
});
