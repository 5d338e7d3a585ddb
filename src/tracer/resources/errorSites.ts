// Gives each place from a stack a site in the records.

import { siteKinds } from '../../model/facts/sites.ts';
import { packageNameOf } from '../../model/packageName.ts';
import { codeOf } from '../../model/vocabulary.ts';
import { hasRoom } from '../base/refusals.ts';
import type { ErrorPlace } from '../loading/errorPlaces.ts';
import { skipFiles } from '../loading/skipFiles.ts';
import type { Recorder } from '../recording/recorder.ts';

/** Further errors have no place, so that a program with many different ones does not need more and more memory. */
const maxSites = 10_000;

/** The sites of errors, each defined at its first use. */
export class ErrorSites {
  readonly #recorder: Recorder;
  readonly #sites = new Map<string, number>();

  constructor(recorder: Recorder) {
    this.#recorder = recorder;
  }

  siteOf(place: ErrorPlace, call = '', callee: string = place.callee ?? ''): number {
    const { file, line, column, name } = place;
    const calledPackage = packageNameOf(callee) ?? '';
    const key = `${file}:${line}:${column}${call}${calledPackage}`;
    const known = this.#sites.get(key);
    if (known !== undefined) return known;
    if (!hasRoom(this.#sites, maxSites, 'details')) return 0;
    const isSkipped = this.#recorder.withoutRecording(() => skipFiles.has(file));
    const site = this.#recorder.sourceFile(file, [
      { kind: codeOf(siteKinds, 'error'), name: call || name, line, column, calledPackage, isSkipped },
    ]);
    this.#sites.set(key, site);
    return site;
  }
}
