// Which finding takes the place of the verdict above the picture.

import { expect, it } from 'vitest';
import { hasVerdictLine } from '../../../webview/panels/run/findingLine.ts';

it.each([
  [18, true, false],
  [1, true, true],
  [1, false, false],
])(
  'with a headline that blames line 18, and an information at line %i (about time: %s), the line has the verdict: %s',
  (line, isAboutTime, hasVerdict) => {
    const headline = '2.89 s, of which 586 ms went into waiting for Postgres in listPosts (main.mjs:18)';
    const findings = [{ severity: 'information', isAboutTime, location: { file: '/app/main.mjs', line, column: 1 } }];
    expect(hasVerdictLine({ headline, isAboutDuration: true, findings })).toBe(hasVerdict);
  },
);
