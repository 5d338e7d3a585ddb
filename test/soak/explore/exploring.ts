// Explores a command with the command line, and replays the failure that it finds.

import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ExplorationReport } from '../../../src/model/schedule/report.ts';
import { translateText } from '../../../src/text/translate.ts';
import { commandLine } from '../soak.ts';

export interface Explored {
  readonly report: ExplorationReport;
  /** The story, or the kind of the report if there is no failure. */
  readonly sentence: string;
  /** How many replays failed in the same way and order. */
  readonly sameReplays: number;
  readonly text: string;
}

/** `args`: of `explore`. */
export function exploreAndReplay(cwd: string, args: readonly string[], replays: number): Explored {
  const folder = mkdtempSync(join(tmpdir(), 'exploring-'));
  const file = join(folder, 'failure.schedule.json');
  const cli = (...all: readonly string[]): { stdout: string; stderr: string } =>
    spawnSync(process.execPath, [commandLine, ...all], { cwd, encoding: 'utf8' });
  try {
    const { stdout, stderr } = cli('explore', '--json', '--out', file, ...args);
    if (stdout === '') throw new Error(stderr);
    const report = JSON.parse(stdout) as ExplorationReport;
    const effort = `${report.runs} schedules, ${(report.durationMs / 1000).toFixed(1)} s`;
    if (report.kind !== 'failure')
      return { report, sentence: report.kind, sameReplays: 0, text: `${report.kind} (${effort}) ${report.error ?? ''}` };
    const { seed, story, error } = report.failure;
    const sentence = translateText(story.sentence);
    const sameReplays = Number(
      /^(\d+) of \d+: The same failure, in the same order/m.exec(cli('replay', file, '--times', String(replays)).stderr)?.[1] ?? 0,
    );
    return {
      report,
      sentence,
      sameReplays,
      text: `seed ${seed} (${effort}), replayed ${sameReplays} of ${replays}\n    ${error}\n    ${sentence}`,
    };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The paths of the supported versions of Node.js, by major version. */
export async function findNodes(): Promise<Readonly<Record<number, string>>> {
  const { ensureOtherNodes } = await import(new URL('../../../scripts/installing/ensureNodes.mjs', import.meta.url).href);
  return { ...ensureOtherNodes(), 26: process.execPath };
}
