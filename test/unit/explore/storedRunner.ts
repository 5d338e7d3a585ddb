// Gives a search the stored logs of a program's runs. `npm run record` runs the program for each plan that a test asks for.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { gunzipSync, gzipSync } from 'node:zlib';
import { expect } from 'vitest';
import type { Runner } from '../../../src/explore/run.ts';
import type { ScheduledRun } from '../../../src/model/schedule/schedule.ts';
import { writeFiles } from '../../e2e/projects/project.ts';
import { root } from '../../e2e/support/runs.ts';
import { storedRunsFolder } from '../../support/recordingProject.ts';
import { withScheduledCommand } from '../../support/scheduledRuns.ts';
import { storedProject } from '../../support/storedRuleTraces.ts';
import { storedCwd } from '../../support/storedRuns.ts';
import { makeFolder } from '../cli/commandLine.ts';

/** Only `npm run record` sets it. */
const project = process.env.TEST_RECORDING_PROJECT;

type Source = string | Readonly<Record<string, string>>;

/** The result of each run, by the hash of its arguments. */
type Logs = Record<string, object>;

const hashOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex').slice(0, 8);

/**
 * Passes a runner for `app.cjs` to `use`. The program must end in the same way whenever its plan is the same.
 * @param source - that of `app.cjs`, or the sources of all files by their paths
 */
export async function withStoredRunner(source: Source, use: (runner: Runner) => Promise<void>): Promise<void> {
  const test = basename(expect.getState().testPath!, '.test.ts');
  const name = join(test, `${hashOf(source)}.json.gz`);
  const path = join(project === undefined ? storedRunsFolder : join(project, 'fresh'), name);
  if (project !== undefined) await recordLogs(source, use, path);
  const logs: Logs = existsSync(path) ? JSON.parse(gunzipSync(readFileSync(path)).toString()) : {};
  const read = async (...args: unknown[]) => {
    const run = logs[hashOf(args)] ?? expect.fail(`This run is new or has changed. Record it with: npm run record -- recorded/${test}`);
    return { ...run, touches: new Map(run.touches) };
  };
  await use({ run: read, replay: read });
}

async function recordLogs(source: Source, use: (runner: Runner) => Promise<void>, path: string): Promise<void> {
  const logs: Logs = {};
  const cwd = writeFiles(makeFolder(), typeof source === 'string' ? { 'app.cjs': source } : source);
  const withStoredPaths = (json: string): string => json.replaceAll(realpathSync(cwd), storedCwd).replaceAll(root, storedProject);
  await withScheduledCommand({ command: [process.execPath, 'app.cjs'], cwd }, (command) => {
    const logged =
      (start: (...args: unknown[]) => Promise<ScheduledRun>) =>
      async (...args: unknown[]) => {
        const key = hashOf(args);
        if (logs[key] === undefined) {
          const run = await start(...args);
          logs[key] = JSON.parse(withStoredPaths(JSON.stringify({ ...run, touches: [...run.touches] })));
        }
        return { ...logs[key], touches: new Map(logs[key].touches) };
      };
    return use({
      run: logged((plan, usesSourceMaps) => command.run(plan, usesSourceMaps)),
      replay: logged((schedule, usesSourceMaps) => command.replay(schedule, { usesSourceMaps })),
    });
  });
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, gzipSync(JSON.stringify(logs)));
}
