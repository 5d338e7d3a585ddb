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
const releases: readonly string[] = readdirSync(releasesFolder).filter((name) => /^[\da-f]+$/.test(name));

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

/** The fields of `info --json`, `run --json` and NDJSON that have another name today. */
const renamedFields: ReadonlyMap<string, string> = new Map(
  Object.entries({
    run: 'runId',
    recordings: 'writeModes',
    recording: 'writeMode',
    leftOut: 'dropped',
    aliveNs: 'lifetimeNs',
    place: 'source',
    oneEnded: 'unmatched',
    processors: 'cpus',
    remarks: 'warnings',
    mostMemoryBytes: 'maxMemoryBytes',
    mostQueued: 'maxQueued',
    mostBusy: 'maxBusy',
  }),
);

/** Gives what a release printed today's names. Findings still have a `place`, so they stay as they are. */
export function withCurrentNames<Value>(value: Value): Value {
  if (Array.isArray(value)) return value.map(withCurrentNames) as Value;
  if (typeof value !== 'object' || value === null) return value;
  const fields = Object.entries(value).map(([name, field]) => [
    renamedFields.get(name) ?? name,
    name === 'findings' || name === 'left' ? field : withCurrentNames(field),
  ]);
  return { ...Object.fromEntries(fields), ...('level' in value && value.level === 'light' && { level: 'watch' }) };
}

/** What `info --json` of the release printed for one of its runs, with today's names. */
export function releasedInfo(run: string): Fields {
  return withCurrentNames(readJson(releasesFolder, `${run.replace('.ctrace', '')}.info.json`));
}

/** The NDJSON export of the release, with today's names. */
export function releasedLines(run: string): readonly Fields[] {
  const text = gunzipSync(readFileSync(join(releasesFolder, `${run.replace('.ctrace', '')}.ndjson.gz`))).toString();
  return text
    .trimEnd()
    .split('\n')
    .map((line) => withCurrentNames(JSON.parse(line) as Fields))
    .filter(({ id }) => !String(id).endsWith('-leftOut'));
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
