// Runs Biome and the compiler on given files, in a temporary project that has the configuration of this one but none of its sources.

import { spawnSync } from 'node:child_process';
import { cpSync, globSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';

const root = join(import.meta.dirname, '../..');
const components = globSync(['src/*/tsconfig.json', 'webview/tsconfig.json'], { cwd: root }).map((path) => dirname(path));

/**
 * Runs each tool once. Every component also has a file `value.ts`, which exports `value`.
 * @param files - source code by relative path
 * @returns the lines of the errors, with forward slashes in paths
 */
export function checkPlantedFiles(files: Readonly<Record<string, string>>): readonly string[] {
  const folder = mkdtempSync(join(tmpdir(), 'planted-'));
  const run = (tool: string, ...args: readonly string[]): string =>
    spawnSync(process.execPath, [join(root, 'node_modules', tool), ...args], { cwd: folder, encoding: 'utf8' }).stdout;
  try {
    createProject(folder);
    for (const [path, source] of Object.entries(files)) writeFileSync(join(folder, path), source);
    const linted = run('@biomejs/biome/bin/biome', 'lint', '--vcs-enabled=false', '--max-diagnostics=none', '--reporter=github');
    const compiled = run('typescript/bin/tsc', '-b', '--pretty', 'false', ...components);
    const lines = `${linted}\n${compiled}`.replaceAll('\\', '/').split('\n');
    return lines.filter((line) => /^::error|: error TS/.test(line));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

function createProject(folder: string): void {
  const configuration = ['package.json', 'biome.json', 'tsconfig.base.json', ...components.map((path) => join(path, 'tsconfig.json'))];
  for (const path of configuration) cpSync(join(root, path), join(folder, path));
  for (const component of components) writeFileSync(join(folder, component, 'value.ts'), 'export const value = 1;\n');
  mkdirSync(join(folder, 'node_modules'));
  symlinkSync(join(root, 'node_modules/@types'), join(folder, 'node_modules/@types'), 'junction');
}
