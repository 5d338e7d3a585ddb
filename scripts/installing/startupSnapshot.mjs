// Gives the tests' Node.js a startup snapshot if it has none, as the build of conda-forge does not. That halves the cost of each start.

import { execFileSync } from 'node:child_process';
import { mkdirSync, renameSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

/**
 * Returns the environment variables that make this Node.js use it. No other version of Node.js starts with them.
 * @type {(node: string) => Record<string, string>}
 */
export function provideSnapshot(node) {
  const hasOwn = execFileSync(node, ['--print', 'String(process.config.variables.node_use_node_snapshot)'], { encoding: 'utf8' });
  if (hasOwn.trim() !== 'false') return {};
  const file = resolve('build/startup.blob');
  const partial = `${file}.${process.pid}`;
  mkdirSync(dirname(file), { recursive: true });
  // This is the snapshot that the official builds contain.
  execFileSync(node, ['--snapshot-blob', partial, '--build-snapshot', 'node:generate_default_snapshot']);
  renameSync(partial, file);
  return { NODE_OPTIONS: `${process.env.NODE_OPTIONS ?? ''} --snapshot-blob=${JSON.stringify(file)}`.trim() };
}
