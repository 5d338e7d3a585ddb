// Explores one flaky test under each test runner. All must lead to the same two lines, and replay the failure REPLAYS times (20).

import { mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { bankFiles, bankStory } from '../../support/flakyBank.ts';
import { ensureRunners } from '../../support/runners/packages.ts';
import type { SoakResult } from '../soak.ts';
import { exploreAndReplay, findNodes } from './exploring.ts';

const replays = Number(process.env.REPLAYS ?? 20);
const files = { ...bankFiles, 'package.json': JSON.stringify({ type: 'module', jest: { transform: { '\\.ts$': '@swc/jest' } } }) };
const vitest = ['node_modules/vitest/vitest.mjs', 'run', '--globals'];
const jest = ['node_modules/jest/bin/jest.js'];

const setups = [
  ['node:test', 22, 'current', ['--test']],
  ['node:test', 24, 'current', ['--test']],
  ['node:test', 26, 'current', ['--test']],
  ['Mocha', 24, 'current', ['node_modules/mocha/bin/mocha.js', 'bank.test.ts']],
  ['Vitest', 24, 'current', vitest],
  ['Vitest with threads', 24, 'current', [...vitest, '--pool=threads']],
  ['Vitest', 22, 'previous', vitest],
  ['Jest', 24, 'current', jest],
  ['Jest with workers', 26, 'current', [...jest, '--workerIdleMemoryLimit=1GB']],
] as const;

export async function* soak(): AsyncGenerator<SoakResult, void> {
  const nodes = await findNodes();
  for (const [runner, node, versions, args] of setups) {
    const folder = mkdtempSync(join(tmpdir(), 'explore-runner-'));
    for (const [name, content] of Object.entries(files)) writeFileSync(join(folder, name), content);
    symlinkSync(join(ensureRunners(versions), 'node_modules'), join(folder, 'node_modules'));
    const { report, sentence, sameReplays, text } = exploreAndReplay(folder, ['--', nodes[node], ...args], replays);
    rmSync(folder, { recursive: true });
    const hasTimelines = report.kind === 'failure' && Boolean(report.failure.timelines?.passing);
    yield {
      text: `${runner} (${versions}), Node ${node}: ${text}`,
      hasPassed: sentence === bankStory && hasTimelines && sameReplays === replays,
    };
  }
}
