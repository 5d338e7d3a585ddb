// Environment variables that load the tracer into a program, and the Node versions that it supports.

import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { programEnvironment } from '../../../src/host/launch/prepareRun.ts';
import { canBeTraced } from '../../../src/host/nodes/nodeVersion.ts';
import { type LaunchContract, launchVariable, noLimits } from '../../../src/model/contract/launch.ts';
import { nodes } from '../../support/nodes.ts';
import { makeTemporaryFolder } from '../../unit/host/recordedFolder.ts';

function contractWith(preload: string, nodeOptions: string | null): LaunchContract {
  return {
    runId: 'r',
    folder: '/f',
    preload,
    cache: '/c',
    origin: '1',
    level: 'full',
    nodeOptions,
    recordsOutput: true,
    writeMode: 'mapped',
    limits: noLimits,
  };
}

describe.each(nodes)('programEnvironment, with Node $version', ({ path }) => {
  it.each(['plain', 'with space', 'with "quotes"', 'with \\ backslash', "with 'single' and $HOME"])(
    'loads the preload script from a folder named “%s”',
    (name) => {
      const folder = join(makeTemporaryFolder(), name);
      mkdirSync(folder);
      writeFileSync(join(folder, 'preload.cjs'), 'process.stdout.write("loaded ")');
      const env = programEnvironment({ PATH: process.env.PATH }, contractWith(join(folder, 'preload.cjs'), '--no-warnings'));
      const node = spawnSync(path, ['-p', 'process.execArgv.length'], { env, encoding: 'utf8' });
      expect(node.stdout).toBe('loaded 2\n');
    },
  );
});

describe('programEnvironment', () => {
  it('sets two variables and keeps the others', () => {
    const contract = contractWith('/preload.cjs', '--enable-source-maps');
    expect(programEnvironment({ A: '1', NODE_OPTIONS: '--enable-source-maps' }, contract)).toEqual({
      A: '1',
      NODE_OPTIONS: '--require="/preload.cjs" --enable-source-maps',
      [launchVariable]: JSON.stringify(contract),
    });
  });
});

describe('canBeTraced', () => {
  it.each(['22.18.0', '22.19.1', '24.0.0', '26.10.0', '27.0.0-nightly'])('accepts Node %s', (version) => {
    expect(canBeTraced(version)).toBe(true);
  });

  it.each(['18.20.0', '20.19.2', '22.17.1', '23.11.0'])('rejects Node %s', (version) => {
    expect(canBeTraced(version)).toBe(false);
  });
});
