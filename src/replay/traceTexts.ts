// The strings and sources of a trace, which combine those of all threads.

import type { SourceTable } from '../model/trace.ts';
import type { Site } from '../model/wire/records.ts';
import type { ThreadTexts } from './threadTexts.ts';

export class TraceTexts {
  readonly strings: string[] = [''];
  readonly #ids = new Map<string, number>([['', 0]]);
  readonly #sites: { readonly file: number; readonly site: Site }[] = [];
  /** By path and checksum: the versions of the file that threads have loaded, with the index of each version's first source. */
  readonly #files = new Map<string, { readonly sites: readonly Site[]; readonly firstSource: number }[]>();

  intern(text: string): number {
    let id = this.#ids.get(text);
    if (id === undefined) {
      id = this.strings.push(text) - 1;
      this.#ids.set(text, id);
    }
    return id;
  }

  /** Maps the thread's text ids to strings of the trace. */
  textsOf(thread: ThreadTexts): Uint32Array {
    return Uint32Array.from(thread.texts, (text) => this.intern(text));
  }

  /** Maps the thread's site ids to sources of the trace. Threads that loaded the same version of a file share its sources. */
  sourcesOf(thread: ThreadTexts): Uint32Array {
    const sources = new Uint32Array(thread.siteCount);
    for (const { path, firstSite, sites } of thread.files) {
      const first = this.#firstSource(path, sites);
      for (let index = 0; index < sites.length; index++) sources[firstSite + index] = first + index;
    }
    return sources;
  }

  #firstSource(path: string, sites: readonly Site[]): number {
    const key = `${checksumOf(sites)} ${path}`;
    const versions = this.#files.get(key) ?? [];
    this.#files.set(key, versions);
    const known = versions.find((version) => equalSites(version.sites, sites));
    if (known !== undefined) return known.firstSource;
    const firstSource = this.#sites.length + 1;
    versions.push({ sites, firstSource });
    const file = this.intern(path);
    for (const site of sites) this.#sites.push({ file, site });
    return firstSource;
  }

  sourceTable(): SourceTable {
    const count = this.#sites.length + 1;
    const table = {
      count,
      file: new Uint32Array(count),
      line: new Uint32Array(count),
      column: new Uint32Array(count),
      kind: new Uint8Array(count),
      name: new Uint32Array(count),
    };
    this.#sites.forEach(({ file, site }, index) => {
      table.file[index + 1] = file;
      table.line[index + 1] = site.line;
      table.column[index + 1] = site.column;
      table.kind[index + 1] = site.kind;
      table.name[index + 1] = this.intern(site.name);
    });
    return table;
  }
}

function checksumOf(sites: readonly Site[]): number {
  return sites.reduce((sum, { line, column }) => (Math.imul(sum, 31) + line * 1000 + column) | 0, sites.length);
}

function equalSites(a: readonly Site[], b: readonly Site[]): boolean {
  return (
    a.length === b.length &&
    a.every((site, index) => site.line === b[index].line && site.column === b[index].column && site.kind === b[index].kind)
  );
}
