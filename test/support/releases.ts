// What the released commits have recorded, stored and printed: the files in test/fixtures/releases.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';

export const releasesFolder: string = join(import.meta.dirname, '../fixtures/releases');
export const firstRelease: string = join(releasesFolder, '6ffe40f');
export const secondRelease: string = join(releasesFolder, '65a7b36e');
/** The first release with a store. */
export const storeRelease: string = join(releasesFolder, '108ee9d4');
/** Has the schedule of a cluster. */
export const clusterRelease: string = join(releasesFolder, '98e7869a');
/** Has values, instances and schedules of version 4. */
export const valuesRelease: string = join(releasesFolder, '8a0aa10a');

/** The released commits. */
export const releases: readonly string[] = readdirSync(releasesFolder).filter((name) => /^[\da-f]+$/.test(name));

/** Such as `6ffe40f/full.ctrace` and `6ffe40f/folder`. */
export const releasedRuns: readonly string[] = releases.flatMap((release) =>
  readdirSync(join(releasesFolder, release))
    .filter((name) => name.endsWith('.ctrace') || name === 'folder')
    .map((name) => `${release}/${name}`),
);

export type Fields = Readonly<Record<string, unknown>>;

export function readJson<Value = Fields>(...path: readonly string[]): Value {
  return JSON.parse(readFileSync(join(...path), 'utf8')) as Value;
}

/** What `info --json` of the release printed for one of its runs. */
export function releasedInfo(run: string): Fields {
  return readJson(releasesFolder, `${run.replace('.ctrace', '')}.info.json`);
}

/** The NDJSON export of the release. */
export function releasedLines(run: string): readonly Fields[] {
  const text = gunzipSync(readFileSync(join(releasesFolder, `${run.replace('.ctrace', '')}.ndjson.gz`))).toString();
  return text
    .trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line) as Fields);
}

/** The paths of the fields that `released` has and `current` lacks. */
export function missingFields(released: unknown, current: unknown): readonly string[] {
  const present = new Set(fieldPaths(current, ''));
  return fieldPaths(released, '').filter((path) => !present.has(path));
}

/** The paths of all fields, such as `.threads[].name`. The keys of a vector clock are data. */
function fieldPaths(value: unknown, path: string): readonly string[] {
  if (typeof value !== 'object' || value === null || path.endsWith('.clock')) return [];
  const paths = Array.isArray(value)
    ? value.flatMap((item) => fieldPaths(item, `${path}[]`))
    : Object.entries(value).flatMap(([name, field]) => [`${path}.${name}`, ...fieldPaths(field, `${path}.${name}`)]);
  return [...new Set(paths)];
}
