// The original sources and edits of all instrumented files of this thread, by the names that V8 uses for them.

import { findSourceMap } from 'node:module';
import { pathToFileURL } from 'node:url';
import { type ColumnEdits, columnEditsOf } from '../../model/source/columnEdits.ts';
import type { EditedSource } from './editedSource.ts';
import type { SourceMapLookup } from './sourceMap.ts';

export interface Position {
  /** From 1. */
  readonly line: number;
  /** From 1, in UTF-16 units. */
  readonly column: number;
}

export interface LoadedSource {
  readonly source: string;
  readonly edited: EditedSource;
  readonly firstSite: number;
  readonly sites: number;
  /** Whether Node strips the file's types. */
  readonly typescript: boolean;
  /** Whether the edits adapt the file's source map to the instrumented text. */
  readonly hasShiftedMap?: boolean;
  /** Whether it has only the probes of a described library, and so no sites. */
  readonly isOfLibrary?: boolean;
}

/** An instrumented file. Its mappings are computed on demand. */
export class LoadedFile {
  /** The file's name in V8 if it is an ES module. */
  readonly url: string;
  readonly loaded: LoadedSource;
  #columns: ColumnEdits | undefined;

  constructor(url: string, loaded: LoadedSource) {
    this.url = url;
    this.loaded = loaded;
  }

  /** The instrumented text. */
  get code(): string {
    return this.loaded.edited.code;
  }

  /** Whether the original source is itself compiled, and has a source map. */
  get hasSourceMap(): boolean {
    return this.loaded.source.includes('sourceMappingURL=');
  }

  /** Whether Node maps the positions of the instrumented text to the right source, so that they must not be corrected. */
  get isMappedByNode(): boolean {
    return this.loaded.hasShiftedMap === true && process.sourceMapsEnabled && findSourceMap(this.url) !== undefined;
  }

  /** Whether that line of the original source was changed. */
  isEdited(line: number): boolean {
    return this.loaded.edited.isEdited(line);
  }

  /** Maps a position in the running script to the original source. */
  originalPosition({ line, column }: Position): Position {
    return { line, column: this.loaded.edited.originalColumn(line, column) };
  }

  get columnEdits(): ColumnEdits {
    const { source, edited, firstSite } = this.loaded;
    this.#columns ??= columnEditsOf(source, edited.listEdits(), firstSite);
    return this.#columns;
  }
}

/** From this length on, the source map of a file is parsed while the file is loaded, so that no callback of the program has to. */
const largeSourceLength = 65_536;
/** A larger source map would block the program too long, or take too much of its memory. The position in the compiled file is then shown. */
export const maxMapLength: number = 4 * 1024 * 1024;

/** All instrumented files of this thread. */
export class LoadedSources {
  readonly #byName = new Map<string, LoadedFile>();
  /** Ascending by first site. */
  readonly #bySite: LoadedFile[] = [];
  /** By name: the end of files without edits, from the comment that contains or names their source map, if any. */
  readonly #mapComments = new Map<string, string | undefined>();
  /** By name: the source maps, as JSON, that a tool keeps apart from its code. */
  readonly #separateMaps = new Map<string, string>();

  /** By path: the source maps that have been parsed; undefined for a file that has none which can be used. */
  readonly parsedMaps: Map<string, SourceMapLookup | undefined> = new Map();

  /** `map` returns the file's source map, which instrumenting has usually parsed. */
  add(path: string, url: string | undefined, loaded: LoadedSource, map?: () => SourceMapLookup | undefined): void {
    const file = new LoadedFile(url ?? pathToFileURL(path).href, loaded);
    if (map && loaded.source.length >= largeSourceLength) {
      const parsed = (map()?.length ?? 0) <= maxMapLength ? map() : undefined;
      // The first search decodes the mappings.
      parsed?.find(1, 1);
      this.parsedMaps.set(path, parsed);
    }
    this.#byName.set(path, file);
    this.#byName.set(file.url, file);
    this.#bySite.push(file);
  }

  addUnedited(path: string, url: string, source: string): void {
    const start = source.lastIndexOf('//# sourceMappingURL=');
    const comment = start === -1 ? undefined : source.slice(start);
    this.#mapComments.set(path, comment).set(url, comment);
  }

  addSeparateMap(path: string, url: string, json: string): void {
    this.#separateMaps.set(path, json).set(url, json);
  }

  separateMapOf(name: string): string | undefined {
    return this.#separateMaps.get(name);
  }

  /** Whether the program has loaded this file of the user, with or without edits. */
  has(name: string): boolean {
    return (this.#byName.has(name) && !this.#byName.get(name)!.loaded.isOfLibrary) || this.#mapComments.has(name);
  }

  /** Whether Node maps an instrumented file to the source with this path or URL. O(size of the source maps). */
  isMappedSource(name: string): boolean {
    const url = name.startsWith('file:') ? name : pathToFileURL(name).href;
    return this.#bySite.some((file) => file.hasSourceMap && findSourceMap(file.url)?.payload.sources.includes(url));
  }

  /** A text with the file's source map comment; undefined if there is none, or the program has not loaded the file. */
  mapCommentOf(name: string): string | undefined {
    return this.get(name)?.loaded.source ?? this.#mapComments.get(name);
  }

  /** @param name - path or URL, as a call site gives it */
  get(name: string): LoadedFile | undefined {
    return this.#byName.get(name);
  }

  /** The file of this name, if it was loaded with the same source before: Node loads some entry points twice. */
  findUnchanged(name: string, source: string): LoadedFile | undefined {
    const file = this.#byName.get(name);
    return file?.loaded.source === source ? file : undefined;
  }

  /** The file of a described library whose code contains this text. */
  findLibraryFile(text: string): LoadedFile | undefined {
    return this.#bySite.find(({ loaded, code }) => loaded.isOfLibrary && code.includes(text));
  }

  findBySite(site: number): LoadedFile | undefined {
    return this.#bySite.findLast(({ loaded }) => loaded.firstSite <= site && site < loaded.firstSite + loaded.sites);
  }
}
