// `npm run release`: builds the VSIX and the npm package into build/release, each with the native addon of every platform. Needs zig.
// It refuses if this version is released already or does not start the changelog, or if one of the soak tests for a release fails.
//
//   npm run release -- --base-url URL    see package.mjs

import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, renameSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { addonName } from './building/addonSources.mjs';
import { runNpm } from './installing/npmEnvironment.mjs';
import { crossBuild, releasePlatforms, requireZig } from './releasing/crossBuild.mjs';

/** The soak tests that a release must pass, with the environment variables that set their length. */
const soaks = {
  // First, because a new release of Node.js can break it without any change in the project.
  newest: { TEST_THOROUGH: 'false' },
  installation: {},
  'rules/corpus': {},
  'rules/crowds': {},
  'rules/levels': {},
  'explore/conformance': { RUNS: '400' },
  nodes: { TEST_THOROUGH: 'false' },
};
const releaseList = 'docs/reference/compatibility.md';
const out = resolve('build/release');
/** No part of the npm package. Without `src`, the script `prepare` does not build dist/ again, which would delete the addons. */
const notCopied = ['.git', 'build', 'node_modules', 'src', 'test'];
/** An earlier `npm pack` may have left an archive. @type {(name: string) => boolean} */
const isCopied = (name) => !notCopied.includes(name) && !name.endsWith('.tgz');

/** @type {(script: string, ...args: string[]) => void} */
function runScript(script, ...args) {
  execFileSync(process.execPath, [script, ...args], { stdio: 'inherit' });
}

/** @type {() => void} */
function checkVersion() {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'));
  const [first, ...earlier] = Array.from(readFileSync('CHANGELOG.md', 'utf8').matchAll(/^## (\S+)/gm), ([, name]) => name);
  if (first !== version || earlier.includes(version))
    throw new Error(
      `Each release needs a new version. package.json has ${version}, which must be the first section of CHANGELOG.md and no other.`,
    );
  // The rows of corrections also start with a version, but have no commit.
  const released = Array.from(readFileSync(releaseList, 'utf8').matchAll(/^\| (\S+) \| `[\da-f]{7,}` \|/gm), ([, name]) => name);
  if (released.includes(version)) throw new Error(`Each release needs a new version. ${releaseList} lists ${version} as released.`);
}

/** @type {() => void} */
function runSoaks() {
  for (const [name, variables] of Object.entries(soaks)) {
    const { status } = spawnSync(process.execPath, ['test/soak/run.ts', name], { stdio: 'inherit', env: { ...process.env, ...variables } });
    if (status !== 0) throw new Error(`The soak test ${name} has failed, so nothing is released. Repeat it with: npm run soak -- ${name}`);
  }
}

/** @type {(baseUrl: string | undefined) => string} */
function packExtension(baseUrl) {
  runScript('scripts/package.mjs', ...(baseUrl === undefined ? [] : ['--base-url', baseUrl]));
  const file = join(out, 'trace-concurrency.vsix');
  renameSync('build/trace-concurrency.vsix', file);
  return file;
}

/** @returns {string} */
function packCommandLine() {
  const copy = mkdtempSync(join(tmpdir(), 'trace-concurrency-release-'));
  try {
    for (const name of readdirSync('.').filter(isCopied)) cpSync(name, join(copy, name), { recursive: true });
    runNpm(['pack'], { cwd: copy });
    // Not from the output of npm, which may include that of the script `prepare`.
    const [name] = readdirSync(copy).filter((file) => file.endsWith('.tgz'));
    cpSync(join(copy, name), join(out, name));
    return join(out, name);
  } finally {
    rmSync(copy, { recursive: true });
  }
}

/** Both ZIP and tar store the names of their files as plain text. @type {(file: string, archive: Buffer, folder: string) => void} */
function checkAddons(file, archive, folder) {
  const missing = releasePlatforms.filter((platform) => !archive.includes(`${folder}/dist/native/${addonName(platform)}`));
  if (missing.length > 0) throw new Error(`${file} has no addon for ${missing.join(', ')}.`);
  console.log(`${file}: ${statSync(file).size} bytes, with the addons for ${releasePlatforms.join(', ')}`);
}

try {
  const { 'base-url': baseUrl } = parseArgs({ options: { 'base-url': { type: 'string' } } }).values;
  checkVersion();
  requireZig();
  rmSync(out, { recursive: true, force: true });
  mkdirSync(out, { recursive: true });
  runScript('scripts/build.mjs');
  runSoaks();
  for (const platform of releasePlatforms) {
    console.log(`Building the addon for ${platform}`);
    crossBuild(platform, 'dist/native');
  }
  const extension = packExtension(baseUrl);
  checkAddons(extension, readFileSync(extension), 'extension');
  const commandLine = packCommandLine();
  checkAddons(commandLine, gunzipSync(readFileSync(commandLine)), 'package');
} catch (error) {
  console.error(error.message);
  process.exitCode = 1;
}
