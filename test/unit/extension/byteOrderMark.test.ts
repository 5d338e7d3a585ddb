// The readers of a package.json accept a byte order mark, as npm and Node.js do.

import { join } from 'node:path';
import { expect, it } from 'vitest';
import { isPackageTarget } from '../../../src/extension/lenses/packageTargets.ts';
import { describeProject } from '../../../src/extension/tests/testCommand.ts';
import { readWantedVersion } from '../../../src/host/nodes/wantedVersion.ts';
import { nearestPackage } from '../../../src/resolve/packages.ts';
import { makeFolder } from '../cli/commandLine.ts';

it('a package.json with a byte order mark is read like one without', () => {
  const manifest = { type: 'module', main: 'app.js', scripts: { test: 'mocha' }, volta: { node: '24.1.0' } };
  const folder = makeFolder({ 'package.json': `\ufeff${JSON.stringify(manifest)}`, 'app.js': '' });
  const file = join(folder, 'app.js');
  expect.soft(describeProject(file, '')).toEqual({ runner: 'mocha', isModulePackage: true });
  expect.soft(isPackageTarget(file, folder)).toBe(true);
  expect.soft(nearestPackage(folder)?.manifest).toEqual(manifest);
  expect.soft(readWantedVersion(folder)).toBe('24.1.0');
});
