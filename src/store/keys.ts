// The names of the objects in a store. They start with the minute, so that a range of time is a range of keys.
//
//   v1/sections/MINUTE/MACHINE/FROM_TO_RUN.ctrace.zst    v1/index/MINUTE/MACHINE/FROM_TO_RUN.parquet    v1/requests/MINUTE/AT_RUN.json

/** Every change of the layout gets a folder of its own. */
const version = 'v1';

export const folders: Readonly<Record<'index' | 'sections' | 'requests', string>> = {
  index: `${version}/index/`,
  sections: `${version}/sections/`,
  requests: `${version}/requests/`,
};

/** Times are milliseconds since 1970, on the wall clock of the machine. */
export interface BundleName {
  readonly machine: string;
  readonly runId: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** Only characters that every file system and S3 take as they are. */
export function keyPart(text: string): string {
  return text.replaceAll(/[^a-z\d.-]|^\.|\.$/gi, '-').slice(0, 100) || '-';
}

/** `2026-11-21T09-15` */
export function minuteOf(ms: number): string {
  return new Date(ms).toISOString().slice(0, 16).replace(':', '-');
}

function stemOf({ machine, runId, fromMs, toMs }: BundleName): string {
  return `${minuteOf(toMs)}/${keyPart(machine)}/${fromMs}_${toMs}_${keyPart(runId)}`;
}

export function indexKey(name: BundleName): string {
  return `${folders.index}${stemOf(name)}.parquet`;
}

export function sectionsKey(name: BundleName): string {
  return `${folders.sections}${stemOf(name)}.ctrace.zst`;
}

export function requestKey(atMs: number, runId: string): string {
  return `${folders.requests}${minuteOf(atMs)}/${atMs}_${keyPart(runId)}.json`;
}

/** Null for any other key. The names are those in the key: see {@link keyPart}. */
export function parseIndexKey(key: string): BundleName | null {
  const parts = /\/([^/]+)\/(\d{1,15})_(\d{1,15})_([^/]+)\.parquet$/.exec(key);
  const name = parts && { machine: parts[1]!, fromMs: Number(parts[2]), toMs: Number(parts[3]), runId: parts[4]! };
  return name !== null && indexKey(name) === key ? name : null;
}
