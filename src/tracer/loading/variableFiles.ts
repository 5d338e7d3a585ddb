// The files whose values `--variables` records, and the spots of their functions, which are read only when a function runs.

import { isBuiltin } from 'node:module';
import { dirname, sep } from 'node:path';
import { attempt } from '../../model/attempt.ts';
import { entryOf } from '../../model/entryOf.ts';
import type { Site } from '../../model/facts/sites.ts';
import type { PlannedSpot } from '../../model/facts/spots.ts';
import { isInPackage, isInPackageFolder } from '../../model/userCode.ts';
import { join } from '../base/joinPath.ts';
import { existsSync, realpathSync } from '../base/originalFs.ts';
import type { Recorder } from '../recording/recorder.ts';
import { matchesGlob } from './libraries.ts';
import { keyOfFile } from './sourceFiles.ts';
import type { SourceMapLookup } from './sourceMap.ts';

interface SourceFile {
  readonly path: string;
  readonly isOfPackage: boolean;
  /** Empty if the file can't be read. */
  readonly key: string;
  /** `Recorder.checkpoints` when it was recorded. */
  checkpoints: number;
}

// Captured at startup, because the program may replace it.
const parse = JSON.parse;

/** Unlike a glob, the path of a folder also stands for the hidden folders in it. */
function isChosenBy(glob: string, file: string): boolean {
  return file === glob || file.startsWith(glob + sep) || matchesGlob(file, glob);
}

/** A path alias and a package of the workspace are imported like a package, but they are the user's code. */
function isInstalled(name: string, folder: string): boolean {
  const path = join(folder, 'node_modules', name);
  if (existsSync(path)) return isInPackageFolder(realpathSync(path));
  return dirname(folder) !== folder && isInstalled(name, dirname(folder));
}

export class VariableFiles {
  /** Called with the id after that of the last site. */
  onSites: (end: number) => void = () => {};
  readonly #globs: readonly string[];
  readonly #recorder: Recorder;
  /** By site: the JSON of its spots. */
  readonly #functions: { readonly file: SourceFile; readonly json: string }[] = [];
  /** By the name of a package and a folder: whether it is installed there. */
  readonly #installed = new Map<string, boolean>();

  constructor(globs: readonly string[], recorder: Recorder) {
    this.#globs = globs;
    this.#recorder = recorder;
  }

  /** A compiled file is also chosen by its sources. */
  isChosen(path: string, map: () => SourceMapLookup | undefined): boolean {
    const matches = (file: string): boolean => this.#globs.some((glob) => isChosenBy(glob, this.#recorder.recordedPath(file)));
    return this.#globs.length === 0 || matches(path) || (map()?.files?.() ?? []).some(matches);
  }

  add(path: string, firstSite: number, sites: readonly Site[], map: SourceMapLookup | undefined): void {
    this.onSites(firstSite + sites.length);
    if (!sites.some(({ spots }) => spots !== undefined)) return;
    const file = { path: this.#recorder.recordedPath(path), isOfPackage: isInPackage(path), key: keyOfFile(path), checkpoints: -1 };
    sites.forEach(({ spots }, at) => {
      if (spots === undefined) return;
      const json = this.#withInstalledPackages(spots, dirname(path));
      this.#functions[firstSite + at] = { file, json: map ? this.#mapped(json, path, map) : json };
    });
  }

  /** The transformer knows only the text of an import, and its result is cached. */
  #withInstalledPackages(json: string, folder: string): string {
    return json.replaceAll(/,"packageName":"([^"]+)"/g, (field, name: string) => {
      const check = (): boolean => !isBuiltin(name) && attempt(() => isInstalled(name, folder)) === true;
      return entryOf(this.#installed, `${name} ${folder}`, check) ? field : '';
    });
  }

  pathAt(site: number): string {
    return this.#functions[site]!.file.path;
  }

  isOfPackage(site: number): boolean {
    return this.#functions[site]!.file.isOfPackage;
  }

  /** As JSON, with their places in the source. Records their file first if a reader may lack it. */
  spotsAt(site: number): string {
    const { file, json } = this.#functions[site]!;
    const { checkpoints } = this.#recorder;
    if (file.key !== '' && file.checkpoints !== checkpoints) this.#recorder.observe('valueFile', 0, file);
    file.checkpoints = checkpoints;
    return json;
  }

  /** It can't wait until the function runs, because it uses regular expressions, whose last match the program can read. */
  #mapped(json: string, path: string, map: SourceMapLookup): string {
    const spots = (parse(json) as readonly PlannedSpot[]).map((spot) => {
      const { file = path, line, column } = map.find(spot.line, spot.column) ?? spot;
      const [from, to] = spot.toLine ? [map.find(spot.fromLine!, spot.fromColumn!), map.find(spot.toLine, spot.toColumn!)] : [];
      const extent = from && to && { fromLine: from.line, fromColumn: from.column, toLine: to.line, toColumn: to.column };
      return { ...spot, ...extent, line, column, ...(file !== path && { file: this.#recorder.recordedPath(file) }) };
    });
    return JSON.stringify(spots);
  }
}
