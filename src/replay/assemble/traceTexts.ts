// The strings and sources of a trace, which combine those of all threads.

import { functionSiteCodes } from '../../model/codes.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Site } from '../../model/facts/sites.ts';
import { siteFields } from '../../model/facts/sites.ts';
import type { SourceTable } from '../../model/trace/trace.ts';

/** The sites that a thread has recorded for a file. */
interface Version {
  /** The string of its path. */
  readonly file: number;
  readonly firstSource: number;
  readonly sites: readonly Site[];
}

export class TraceTexts {
  readonly strings: string[] = [''];
  readonly #ids = new Map<string, number>([['', 0]]);
  /** By source. Source 0 is "none". */
  readonly sites: (Site | null)[] = [null];
  /** By source: the function whose body contains it, that is the nearest one before it in its file with the same name; 0 if there is none. */
  readonly functionOf: number[] = [0];
  /** By source: the same function or call in the first version of its file that has it. It is recognized by its name and ordinal. */
  readonly firstVersionOf: number[] = [0];
  /** Only of the files that were added again. */
  readonly #firstVersions = new Map<string, number>();
  /** By source: indexes into {@link strings}. */
  readonly #fileOf = [0];
  readonly #nameOf = [0];
  #table: SourceTable | null = null;
  /** By the string of a path: its first version, or null once the file was added again. */
  readonly #onlyVersions = new Map<number, Version | null>();
  /** By the string of a path and the sites of a version: its first source. Likewise only of those files. */
  readonly #versions = new Map<string, number>();
  fileCount = 0;

  fileOf(source: number): string {
    return this.strings[this.#fileOf[source]];
  }

  intern(text: string): number {
    let id = this.#ids.get(text);
    if (id === undefined) {
      id = this.strings.push(text) - 1;
      this.#ids.set(text, id);
    }
    return id;
  }

  /** Returns the source of the first site; the others follow. Threads that loaded the same version of a file share its sources. */
  addFile(recordedPath: string, sites: readonly Site[]): number {
    // Vite writes the paths of Windows with forward slashes.
    const path = /^[A-Z]:\//i.test(recordedPath) ? recordedPath.replaceAll('/', '\\') : recordedPath;
    const version = { file: this.intern(path), firstSource: this.sites.length, sites };
    const only = this.#onlyVersions.get(version.file);
    this.#onlyVersions.set(version.file, only === undefined ? version : null);
    if (only) this.#findVersion(only);
    // Most files are loaded once, and need no comparison.
    const firstSource = only === undefined ? version.firstSource : this.#findVersion(version);
    if (firstSource === version.firstSource) this.#addSites(version);
    return firstSource;
  }

  /** Returns the first source of an equal version, or else links this one to the earlier ones. */
  #findVersion(version: Version): number {
    return entryOf(this.#versions, JSON.stringify([version.file, version.sites]), () => {
      this.#linkVersions(version);
      return version.firstSource;
    });
  }

  #addSites({ file, sites }: Version): void {
    this.fileCount++;
    const lastFunction = new Map<string, number>();
    for (const site of sites) {
      const source = this.sites.push(site) - 1;
      if (functionSiteCodes.has(site.kind)) lastFunction.set(site.name, source);
      this.functionOf.push(lastFunction.get(site.name) ?? 0);
      this.firstVersionOf[source] ??= source;
      this.#fileOf.push(file);
      this.#nameOf.push(this.intern(site.name));
      // An export lists all strings, so that it shows everything that a trace reveals.
      for (const value of siteFields.encodeSparse(site)) if (typeof value === 'string') this.intern(value);
    }
  }

  #linkVersions({ file, firstSource, sites }: Version): void {
    const counts = new Map<string, number>();
    for (const [at, { kind, name }] of sites.entries()) {
      const named = `${file} ${kind} ${name}`;
      counts.set(named, (counts.get(named) ?? 0) + 1);
      const key = `${counts.get(named)} ${named}`;
      this.firstVersionOf[firstSource + at] = entryOf(this.#firstVersions, key, () => firstSource + at);
    }
  }

  /** O(sources) if files were added since the last call. */
  sourceTable(): SourceTable {
    const { sites } = this;
    if (this.#table?.count === sites.length) return this.#table;
    this.#table = {
      count: sites.length,
      file: Uint32Array.from(this.#fileOf),
      line: Uint32Array.from(sites, (site) => site?.line ?? 0),
      column: Uint32Array.from(sites, (site) => site?.column ?? 0),
      kind: Uint8Array.from(sites, (site) => site?.kind ?? 0),
      name: Uint32Array.from(this.#nameOf),
      facts: sites.map((site) => site ?? {}),
    };
    return this.#table;
  }
}
