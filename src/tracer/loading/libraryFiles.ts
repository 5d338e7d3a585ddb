// Gives the files of described libraries their probes, if the installed version fits its description.

import { attempt } from '../../model/attempt.ts';
import { innermostPackageOf } from '../../model/packageName.ts';
import type { LibraryEdits, LibraryPlace } from '../../model/source/libraryPlaces.ts';
import { EditedSource } from './editedSource.ts';
import type { LoadedSources } from './loadedSources.ts';
import { readSource } from './sourceFiles.ts';

export interface FilePlace {
  /** Matches the end of a path, with slashes. */
  readonly file: RegExp;
  /** Whether a version may lack it. */
  readonly isOptional: boolean;
  readonly place: LibraryPlace;
}

export interface DescribedPackage {
  /** The first version that fits, and the first later one that does not. */
  readonly versions: readonly [from: string, below: string];
  places(): readonly FilePlace[];
  /** The probes that its other files have got must no longer record anything. */
  disable(): void;
}

export interface LibraryDependencies {
  readonly files: LoadedSources;
  /** @throws SyntaxError */
  findEdits(source: string, places: readonly LibraryPlace[]): LibraryEdits;
  note(text: string): void;
}

export class LibraryFiles {
  readonly #dependencies: LibraryDependencies;
  readonly #packages = new Map<string, DescribedPackage>();
  /** By the folder of an installed package. */
  readonly #fits = new Map<string, boolean>();
  #undescribed = new Set<string>();

  constructor(dependencies: LibraryDependencies) {
    this.#dependencies = dependencies;
  }

  describe(name: string, described: DescribedPackage): void {
    this.#packages.set(name, described);
  }

  /** The trace lists each of these packages as missing when the program loads it. */
  noteLoadsOf(undescribed: Iterable<string>): void {
    this.#undescribed = new Set(undescribed);
  }

  /** Empty for most files. */
  placesOf(path: string): readonly FilePlace[] {
    const name = innermostPackageOf(path) ?? '';
    const described = this.#packages.get(name);
    if (this.#undescribed.delete(name))
      this.#dependencies.note(`The work that ${name} passes on is not linked, because Trace Concurrency does not support that library.`);
    if (described === undefined) return [];
    const slashed = path.replaceAll('\\', '/');
    const folder = slashed.slice(0, slashed.lastIndexOf(`/node_modules/${name}/`) + `/node_modules/${name}`.length);
    if (!this.#fits.has(folder)) this.#fits.set(folder, this.#checkVersion(name, folder, described));
    return this.#fits.get(folder) ? described.places().filter(({ file }) => file.test(slashed)) : [];
  }

  /** @returns undefined if the file gets no probes */
  edit(source: string, path: string, url: string): string | undefined {
    const { files, findEdits, note } = this.#dependencies;
    const wanted = this.placesOf(path);
    if (wanted.length === 0) return undefined;
    const previous = files.findUnchanged(url, source);
    if (previous !== undefined) return previous.code;

    const places = wanted.map(({ place }) => place);
    const result = attempt(() => findEdits(source, places));
    if (result === undefined || wanted.some(({ place, isOptional }) => !isOptional && !result.found.includes(place.id))) {
      const name = innermostPackageOf(path)!;
      this.#packages.get(name)!.disable();
      note(describeMisfit(name));
      return undefined;
    }
    const edited = new EditedSource(source, result.edits, 0);
    files.add(path, url, { source, edited, firstSite: 0, sites: 0, typescript: false, isOfLibrary: true });
    return edited.code;
  }

  #checkVersion(name: string, folder: string, { versions: { 0: from, 1: below } }: DescribedPackage): boolean {
    const version = /"version"\s*:\s*"([\w.+-]+)"/.exec(readSource(`${folder}/package.json`) ?? '')?.[1] ?? '0';
    if (rankOf(from) <= rankOf(version) && rankOf(version) < rankOf(below)) return true;
    this.#dependencies.note(
      `The work that ${name} ${version} passes on is not linked. That needs a version from ${from} and below ${below}.`,
    );
    return false;
  }
}

export function describeMisfit(name: string): string {
  return `The work that ${name} passes on is not linked, because its code differs from the versions that Trace Concurrency knows.`;
}

function rankOf(version: string): number {
  const { 0: major = 0, 1: minor = 0 } = version.split('.').map((part) => Number.parseInt(part, 10));
  return major * 1e6 + minor;
}
