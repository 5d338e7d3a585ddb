// Installs the few packages that the build needs, if `npm ci` has not run: for `npm pack` in a fresh clone, and for a global installation.

import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { runNpm } from '../installing/npmEnvironment.mjs';

/** The bundler, and what it bundles. */
const buildPackages = [
  'esbuild',
  '@babel/parser',
  'typescript6',
  'get-tsconfig',
  'resolve-pkg-maps',
  'minimatch',
  'jsonc-parser',
  '@jridgewell/sourcemap-codec',
  'damerau-levenshtein',
  'protobufjs',
  'chart.js',
  'cross-spawn',
  'get-east-asian-width',
  '@vscode/debugadapter',
  '@modelcontextprotocol/server',
  '@aws-sdk/client-s3',
  'hyparquet',
  'hyparquet-writer',
  // Only for their notices and those of their dependencies: see licenses.mjs.
  'ajv-formats',
  'content-type',
  'fast-uri',
];
const staging = 'build/packages';

/** They get the versions and checksums of package-lock.json. */
export function ensureBuildPackages() {
  if (buildPackages.every((name) => existsSync(join('node_modules', name, 'package.json')))) return;
  const { name, version, devDependencies } = JSON.parse(readFileSync('package.json', 'utf8'));
  const needed = Object.fromEntries(buildPackages.map((each) => [each, devDependencies[each]]));
  rmSync(staging, { recursive: true, force: true });
  mkdirSync(staging, { recursive: true });
  writeFileSync(join(staging, 'package.json'), JSON.stringify({ name, version, devDependencies: needed }));
  copyFileSync('package-lock.json', join(staging, 'package-lock.json'));
  // Unlike `npm ci`, it skips the packages of the lock file that this manifest does not need.
  runNpm(['install', '--include=dev', '--include=optional', '--ignore-scripts', '--no-bin-links'], { cwd: staging });
  movePackages(join(staging, 'node_modules'), 'node_modules');
  rmSync(staging, { recursive: true });
}

function movePackages(from, to) {
  mkdirSync(to, { recursive: true });
  for (const name of readdirSync(from).filter((each) => !each.startsWith('.'))) {
    if (name.startsWith('@')) movePackages(join(from, name), join(to, name));
    else {
      rmSync(join(to, name), { recursive: true, force: true });
      renameSync(join(from, name), join(to, name));
    }
  }
}
