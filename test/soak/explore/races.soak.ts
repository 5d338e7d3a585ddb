// Finds the known races of old npm packages in test/packages/races within 100 schedules, and replays each 100 times.

import { execFileSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SoakResult } from '../soak.ts';
import { exploreAndReplay } from './exploring.ts';

const replays = 100;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const folder = execFileSync(process.execPath, [join(import.meta.dirname, '../../../scripts/installing/ensureTools.mjs'), 'races'], {
    encoding: 'utf8',
  });
  for (const name of readdirSync(join(folder, 'programs')).filter((file) => file.endsWith('.cjs'))) {
    const { report, sameReplays, text } = exploreAndReplay(folder, [join('programs', name)], replays);
    const isFound = report.kind === 'failure' && report.failure.error.includes('Known race:') && report.failure.timelines !== null;
    yield { text: `${name}: ${text}`, hasPassed: isFound && sameReplays === replays };
  }
}
