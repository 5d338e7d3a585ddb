// The source files that a `package.json` refers to in `main`, `bin` and `scripts`.

import { existsSync, readFileSync, statSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { wordsOf } from '../../model/texts/copyNames.ts';
import { parseJsonFile } from '../../model/texts/jsonFile.ts';

interface KnownPackage {
  readonly changedMs: number;
  readonly targets: ReadonlySet<string>;
}

/** Cached by path, until the file changes. */
const known = new Map<string, KnownPackage>();
const sourceName = /\.[cm]?[jt]sx?$/;

/** Whether the nearest `package.json`, searched upwards from the file to `folder`, refers to the file. */
export function isPackageTarget(file: string, folder: string): boolean {
  for (let at = dirname(file); ; at = dirname(at)) {
    const path = join(at, 'package.json');
    if (existsSync(path)) return targetsOf(path).has(file);
    if (at === folder || at === dirname(at)) return false;
  }
}

function targetsOf(path: string): ReadonlySet<string> {
  const changedMs = statSync(path).mtimeMs;
  const before = known.get(path);
  if (before?.changedMs === changedMs) return before.targets;
  const targets = new Set(sourceFilesIn(readPackage(path)).map((name) => resolve(dirname(path), name)));
  known.set(path, { changedMs, targets });
  return targets;
}

/** Returns an empty object if the file can't be read. */
function readPackage(path: string): Readonly<Record<string, unknown>> {
  const content: unknown = valueOrNull(() => parseJsonFile(readFileSync(path, 'utf8')));
  return typeof content === 'object' ? { ...content } : {};
}

function sourceFilesIn({ main, bin, scripts }: Readonly<Record<string, unknown>>): readonly string[] {
  const named = [...stringsIn(main), ...stringsIn(bin), ...stringsIn(scripts).flatMap(wordsOf)];
  return named.filter((name) => sourceName.test(name));
}

/** The value itself if it is a string, or the strings among an object's values. */
function stringsIn(value: unknown): readonly string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).filter((text) => typeof text === 'string') : [];
}
