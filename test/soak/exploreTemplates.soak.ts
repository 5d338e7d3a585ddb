// Explores the tests of the Raft and actors templates with RUNS schedules each (24). None may fail.

import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { exploreAndReplay } from './exploring.ts';
import { commandLine, type SoakResult, watchRun } from './soak.ts';

/** The others have no I/O, or a simulation of their own. */
const tests = {
  raft: ['storage', 'peers', 'client', 'http', 'server'],
  actors: ['actor', 'mailbox', 'requests', 'supervisor', 'stop', 'workers'],
};

export async function* soak(): AsyncGenerator<SoakResult, void> {
  for (const [template, names] of Object.entries(tests)) {
    const parent = mkdtempSync(join(tmpdir(), 'explore-template-'));
    const project = join(parent, template);
    await watchRun(process.execPath, [commandLine, 'new', '--no-install', template, project]);
    for (const name of names) {
      const { report, text } = exploreAndReplay(project, ['--runs', process.env.RUNS ?? '24', '--no-timeline', `test/${name}.test.ts`], 3);
      yield { text: `${template}, ${name}: ${text}`, hasPassed: report.kind === 'noFailure' && report.unconfirmed === 0 };
    }
    rmSync(parent, { recursive: true });
  }
}
