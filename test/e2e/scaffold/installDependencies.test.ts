// Installation of a project's dependencies: success, cancellation, and one clear error for each kind of failure.

import { chmodSync, existsSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { installDependencies } from '../../../src/scaffold/installDependencies.ts';

/** Puts an `npm` first on the PATH that runs `script` in the project. */
function useNpm(script: string): string {
  const folder = mkdtempSync(join(tmpdir(), 'npm-'));
  writeFileSync(join(folder, 'npm'), `#!/bin/sh\nmkdir -p node_modules/partial\n${script}\n`);
  chmodSync(join(folder, 'npm'), 0o755);
  vi.stubEnv('PATH', `${folder}${delimiter}${process.env.PATH}`);
  const project = join(folder, 'project');
  mkdirSync(project);
  return project;
}

const neverAborted = new AbortController().signal;
const ignore = (): void => undefined;

afterEach(() => vi.unstubAllEnvs());

describe('installDependencies', () => {
  it('reports the output of npm and keeps the packages', async () => {
    const project = useNpm('echo added 3 packages');
    const lines: string[] = [];
    expect(await installDependencies(project, neverAborted, (line) => lines.push(line))).toBe(true);
    expect(lines).toEqual(['added 3 packages']);
    expect(existsSync(join(project, 'node_modules'))).toBe(true);
  });

  it('stops npm and removes its partial packages when it is aborted', async () => {
    const project = useNpm('echo started; sleep 60');
    const abort = new AbortController();
    expect(await installDependencies(project, abort.signal, () => abort.abort())).toBe(false);
    expect(existsSync(join(project, 'node_modules'))).toBe(false);
  });

  it.each([
    ['echo "npm error code ENOTFOUND" >&2; exit 1', /the npm registry cannot be reached \(ENOTFOUND\)$/],
    ['echo "npm error code E404" >&2; echo "npm error 404 Not Found - zod@99" >&2; exit 1', /not installed: 404 Not Found - zod@99$/],
  ])('explains the failure of `%s`, and removes partial packages', async (script, message) => {
    const project = useNpm(script);
    await expect(installDependencies(project, neverAborted, ignore)).rejects.toThrow(message);
    expect(existsSync(join(project, 'node_modules'))).toBe(false);
  });

  it('explains that npm is missing', async () => {
    const project = useNpm('');
    vi.stubEnv('PATH', project);
    await expect(installDependencies(project, neverAborted, ignore)).rejects.toThrow(
      /npm cannot be started: no such file or folder \(ENOENT\)$/,
    );
  });
});
