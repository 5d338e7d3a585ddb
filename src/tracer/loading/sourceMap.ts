// Reads the source map of a compiled file, either inline or from a separate file.

import { constants } from 'node:fs';
import { SourceMap } from 'node:module';
import { dirname, isAbsolute, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { attempt } from '../../model/attempt.ts';
import { entryOf } from '../../model/entryOf.ts';
import { fstatUnobserved } from '../base/fstatUnobserved.ts';
import { closeSync, existsSync, openSync, readFileSync } from '../base/originalFs.ts';

export interface SourceMapLookup {
  /** Of its JSON. */
  readonly length?: number;
  /** The paths of the sources. */
  files?(): readonly string[];
  /** The original name of the identifier that starts at a position, if the map has it. */
  nameAt?(line: number, column: number): string | undefined;
  /** A line of a source, if the map contains its text. */
  lineOf?(file: string, line: number): string | undefined;
  /** Maps a position of the compiled file to its source; undefined if the map doesn't cover it. Lines and columns count from 1. */
  find(line: number, column: number): { readonly file: string; readonly line: number; readonly column: number } | undefined;
}

const comment = /\/[/*][#@]\s*sourceMappingURL=([^\s'"*]+)/g;
const dataUrl = /^data:application\/json[^,]*?(;base64)?,/;

/**
 * @param maxLength - of the map, in characters or bytes
 * @returns undefined if the file has no source map, or the map can't be read
 */
export function readSourceMap(source: string, path: string, maxLength: number = Number.POSITIVE_INFINITY): SourceMapLookup | undefined {
  if (!source.includes('sourceMappingURL=')) return undefined;
  const url = [...source.matchAll(comment)].at(-1)?.[1];
  if (url === undefined) return undefined;
  try {
    const mapFile = readMap(url, path, maxLength);
    if (mapFile.json.length > maxLength) return undefined;
    return parseSourceMap(mapFile.json, mapFile.folder);
  } catch {
    return undefined;
  }
}

/** `folder`: the base of relative paths in the map. @throws SyntaxError if the JSON is invalid */
export function parseSourceMap(json: string, folder: string): SourceMapLookup {
  const payload = JSON.parse(json);
  let decoded: SourceMap | undefined;
  // Of most maps in packages, only the list of sources is needed.
  const map = (): SourceMap => {
    decoded ??= attempt(() => new SourceMap(payload)) ?? new SourceMap({ ...payload, sections: [] });
    return decoded;
  };
  const sources: readonly unknown[] = payload.sources ?? [];
  const paths = new Map<string, string>();
  const pathOf = (source: unknown): string => entryOf(paths, String(source), () => toAbsolute(String(source), folder));
  const nameAt = (line: number, column: number): string | undefined => {
    const entry: { generatedLine?: number; generatedColumn?: number; name?: unknown } = map().findEntry(line - 1, column - 1);
    const isExact = entry.generatedLine === line - 1 && entry.generatedColumn === column - 1;
    return isExact && typeof entry.name === 'string' ? entry.name : undefined;
  };
  const lines = new Map<string, readonly string[]>();
  const lineOf = (file: string, line: number): string | undefined =>
    entryOf(lines, file, () => attempt(() => textOf(payload, file, pathOf)?.split('\n')) ?? [])[line - 1];
  return {
    nameAt,
    lineOf,
    length: json.length,
    files: () => sources.map(pathOf),
    find: (line, column) => findEntry(map(), pathOf, line, column),
  };
}

interface Payload {
  readonly sources?: readonly unknown[];
  readonly sourcesContent?: readonly (string | null)[];
  readonly sections?: readonly { readonly map: Payload }[];
}

function textOf(payload: Payload, file: string, pathOf: (source: unknown) => string): string | undefined {
  for (const { sources = [], sourcesContent } of payload.sections?.map(({ map }) => map) ?? [payload]) {
    const text = sourcesContent?.[sources.findIndex((source) => pathOf(source) === file)];
    if (typeof text === 'string') return text;
  }
  return undefined;
}

/** A map that does not cover the code of sources which are not on the disk. Undefined if none of them is. */
export function onlyExistingSources(map: SourceMapLookup): SourceMapLookup | undefined {
  const existing = new Map<string, boolean>();
  const exists = (file: string): boolean => entryOf(existing, file, () => attempt(() => existsSync(file)) === true);
  const files = attempt(() => map.files?.()) ?? [];
  if (files.length > 0 && !files.some(exists)) return undefined;
  return {
    find(line, column) {
      const found = map.find(line, column);
      return found !== undefined && exists(found.file) ? found : undefined;
    },
  };
}

function readMap(url: string, path: string, maxLength: number): { readonly json: string; readonly folder: string } {
  const data = dataUrl.exec(url);
  if (data === null) {
    const file = url.startsWith('file:') ? fileURLToPath(url) : resolve(dirname(path), decodeURI(url));
    return { json: readRegularFile(file, maxLength), folder: dirname(file) };
  }
  const text = url.slice(data[0].length);
  const json = data[1] === undefined ? decodeURIComponent(text) : Buffer.from(text, 'base64').toString();
  return { json, folder: dirname(path) };
}

/** Reading from a pipe or a device could block the program, take its input, or never end. */
export function readRegularFile(path: string, maxLength: number): string {
  const descriptor = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
  try {
    const stats = fstatUnobserved(descriptor);
    if (!stats.isFile() || stats.size === 0 || stats.size > maxLength) throw new Error(`${path} is empty, too large or not a regular file`);
    return readFileSync(descriptor, 'utf8');
  } finally {
    closeSync(descriptor);
  }
}

function findEntry(map: SourceMap, pathOf: (source: string) => string, line: number, column: number): ReturnType<SourceMapLookup['find']> {
  const entry = map.findEntry(line - 1, column - 1);
  if (!('originalSource' in entry) || typeof entry.originalSource !== 'string') return undefined;
  return { file: pathOf(entry.originalSource), line: entry.originalLine + 1, column: entry.originalColumn + 1 };
}

function toAbsolute(source: string, folder: string): string {
  if (source.startsWith('file:')) return fileURLToPath(source);
  return isAbsolute(source) || /^[a-z][\w+.-]+:/i.test(source) ? source : resolve(folder, source);
}
