// Remembers the contents with which each template has passed the checks that use nothing of the product.

import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Template } from '../../src/scaffold/catalog.ts';

/** Git ignores it, so a fresh clone runs all checks. */
const folder = join(import.meta.dirname, '../../build/verified-templates');

/** Covers all that these checks depend on: the files with their pinned dependencies, the platform, Node.js, and the checks themselves. */
function markOf({ id, files }: Template): string {
  const checks = ['templates.test.ts', 'snippets.ts'].map((name) => readFileSync(join(import.meta.dirname, name), 'utf8'));
  const contents = files.map(({ path, content }) => [path, content]);
  const inputs = JSON.stringify([contents, process.platform, process.arch, process.version, checks]);
  return join(folder, `${id}-${createHash('sha256').update(inputs).digest('hex').slice(0, 16)}`);
}

export function isVerified(template: Template): boolean {
  return existsSync(markOf(template));
}

export function markAsVerified(template: Template): void {
  mkdirSync(folder, { recursive: true });
  writeFileSync(markOf(template), '');
}
