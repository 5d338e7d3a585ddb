// Reads which version of Node.js a project asks its version manager for.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { decodeText } from '../files/decodeText.ts';
import { valueOrNull } from '../valueOrNull.ts';

const alone = /^\s*v?(\d[\d.]*|lts\/[a-z]+)\s*(?:#.*)?$/im;

const versionFiles: Readonly<Record<string, (text: string) => unknown>> = {
  '.nvmrc': (text) => alone.exec(text)?.[1],
  '.node-version': (text) => alone.exec(text)?.[1],
  '.tool-versions': (text) => /^node(?:js)?\s+([\d.]+)/m.exec(text)?.[1],
  'package.json': (text) => JSON.parse(text).volta?.node,
};

const releaseNames: Readonly<Record<string, string>> = { 'lts/jod': '22', 'lts/krypton': '24' };

/** A version or its first numbers, such as `22` or `22.18.0`. Null if the folder names none, or a moving one such as `lts/*`. */
export function readWantedVersion(folder: string): string | null {
  for (const [name, parse] of Object.entries(versionFiles)) {
    const version = valueOrNull(() => parse(decodeText(readFileSync(join(folder, name)))));
    if (typeof version === 'string') return releaseNames[version.toLowerCase()] ?? version;
  }
  return null;
}
