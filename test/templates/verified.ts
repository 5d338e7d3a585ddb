// Remembers the contents with which each template has passed the checks that use nothing of the product.

import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Template } from '../../src/scaffold/catalog.ts';

const file = join(import.meta.dirname, 'verified.json');
const read = (): Readonly<Record<string, string>> => JSON.parse(readFileSync(file, 'utf8'));

/** Covers all that these checks depend on: the files with their pinned dependencies, the version of Node.js, and the checks themselves. */
function fingerprintOf({ files }: Template): string {
  const checks = readFileSync(join(import.meta.dirname, 'templates.test.ts'), 'utf8');
  const contents = files.map(({ path, content }) => [path, content]);
  return createHash('sha256')
    .update(JSON.stringify([contents, process.version, checks]))
    .digest('hex')
    .slice(0, 16);
}

export function isVerified(template: Template): boolean {
  return read()[template.id] === fingerprintOf(template);
}

/** Changes verified.json, which is committed. */
export function markAsVerified(template: Template): void {
  writeFileSync(file, `${JSON.stringify({ ...read(), [template.id]: fingerprintOf(template) }, null, 2)}\n`);
}
