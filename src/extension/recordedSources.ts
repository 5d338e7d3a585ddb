// Finds the files of a trace in the workspace, also if it was made in another folder, and tells whether they have changed since.

import { readFileSync, statSync } from 'node:fs';
import { join, posix } from 'node:path';
import { valueOrNull } from '../host/valueOrNull.ts';
import { contentKey } from '../model/contentKey.ts';
import { entryOf } from '../model/entryOf.ts';
import type { RecordedFiles } from '../protocol/steppingSource.ts';

/** A trace is untrusted, so no file is read or shown unless one of these functions has returned its path. */
export interface SourceAccess {
  /** Where the files of another machine may be. */
  readonly folders: readonly string[];
  /** Null if the path is outside the workspace. */
  inWorkspace(path: string): string | null;
  /** Asks the user about a file outside of it. */
  confirm(path: string): Promise<string | null>;
}

export interface LocalSource {
  readonly path: string;
  readonly isChanged: boolean;
  /** It was found in another folder by its name alone, because the trace has no key of its content. */
  readonly isPresumed: boolean;
}

/** The tracer has no key for a larger file. */
const maxSourceBytes = 20e6;
const maxSegments = 40;

export class RecordedSources {
  readonly #keys: ReadonlyMap<string, string | null>;
  readonly #cwd: string;
  readonly #access: SourceAccess;
  readonly #paths = new Map<string, string | null>();
  readonly #asked = new Set<string>();
  readonly #comparisons = new Map<string, boolean>();

  constructor({ files, cwd }: RecordedFiles, access: SourceAccess) {
    this.#keys = new Map(files.map(({ path, key }) => [path, key]));
    this.#cwd = cwd;
    this.#access = access;
  }

  /** Null if the workspace does not have the file. */
  find(file: string): LocalSource | null {
    const path = entryOf(this.#paths, file, () => this.#search(file));
    if (path === null) return null;
    if (this.#keys.get(file)) return { path, isChanged: !this.#isSame(file, path), isPresumed: false };
    return { path, isChanged: false, isPresumed: this.#access.inWorkspace(file) !== path };
  }

  /** Like {@link find}, but asks once about a file outside the workspace. */
  async findOrAsk(file: string): Promise<LocalSource | null> {
    if (this.find(file) === null && this.#access.inWorkspace(file) === null && !this.#asked.has(file)) {
      this.#asked.add(file);
      this.#paths.set(file, await this.#access.confirm(file));
    }
    return this.find(file);
  }

  /** The recorded files for which a local one stands. Merged runs can have several. */
  recordedAs(path: string): readonly string[] {
    const [name, own] = [segmentsOf(path).at(-1), this.#access.inWorkspace(path) ?? path];
    return [...this.#keys.keys()].filter((file) => segmentsOf(file).at(-1) === name && this.find(file)?.path === own);
  }

  /** Tries ever shorter ends of the path. With another content, the end must reach up to the folder of the run. */
  #search(file: string): string | null {
    const { folders, inWorkspace } = this.#access;
    const existing = (path: string): readonly string[] => [inWorkspace(path) ?? []].flat().filter((each) => versionOf(each) !== null);
    if (inWorkspace(file) !== null && existing(file).length > 0) return inWorkspace(file);
    const [all, cwd] = [segmentsOf(file), segmentsOf(this.#cwd)];
    const shared = all.findIndex((segment, at) => segment !== cwd[at]);
    const candidates = all.slice(-maxSegments).flatMap((_, at, segments) => {
      const end = segments.slice(at);
      return folders.flatMap((folder) => existing(join(folder, ...end))).map((path) => ({ path, length: end.length }));
    });
    const same = this.#keys.get(file) ? candidates.find(({ path }) => this.#isSame(file, path)) : undefined;
    // A file that was deleted from the workspace is not another one of its name.
    if (inWorkspace(file) !== null) return same?.path ?? null;
    return (same ?? candidates.find(({ length }) => length >= all.length - shared))?.path ?? null;
  }

  #isSame(file: string, path: string): boolean {
    const [key, version] = [this.#keys.get(file), versionOf(path)];
    return entryOf(this.#comparisons, `${key} ${version} ${path}`, () => {
      const text = version === null ? null : valueOrNull(() => readFileSync(path, 'utf8'));
      return text !== null && hasKey(text, key);
    });
  }
}

/** Git can check a file out with other line endings. */
export function hasKey(text: string, key: string | null | undefined): boolean {
  return [text, text.replaceAll('\r\n', '\n'), text.replaceAll(/\r?\n/g, '\r\n')].some((each) => contentKey(each) === key);
}

/** The path can be from another platform. */
function segmentsOf(path: string): readonly string[] {
  const plain = path.startsWith('file:') ? (valueOrNull(() => decodeURIComponent(new URL(path).pathname)) ?? path) : path;
  return posix.normalize(plain.replaceAll('\\', '/')).split('/').filter(Boolean);
}

/** Null unless it is a regular file that may be a source. */
function versionOf(path: string): string | null {
  const stats = valueOrNull(() => statSync(path));
  return stats?.isFile() && stats.size <= maxSourceBytes ? `${stats.mtimeMs} ${stats.size}` : null;
}
