// Caches the results of the transformer, in a form that is fast to read also with the many edits and spots of `--deep`.
//
// An entry has three texts, so that the two long ones need no escapes and are only cut into pieces:
//
//     outline   {"sites":[…],"spotLengths":[0,412],"edits":[26,0,12,1,0, 32,0,1,0]}
//     edits     __tc$.r(\0,x,)
//     spots     [{"index":0,…}]

import { extname } from 'node:path';
import type { Site } from '../../model/facts/sites.ts';
import type { Edit, Instrumentation, TransformRequest } from '../../model/source/edits.ts';
import { ResultCache } from './resultCache.ts';
import { keyOfSource } from './sourceFiles.ts';

/** Returns null if the file needs no edits. */
export type Transform = (request: TransformRequest) => Instrumentation | null;

interface Outline extends Pick<Instrumentation, 'skipped'> {
  /** Their spots are empty. */
  readonly sites: readonly { -readonly [Field in keyof Site]: Site[Field] }[];
  readonly spotLengths: readonly number[];
  /** For each edit: its offset, how much it removes, the length of its text, the number of its sites, and these sites. */
  readonly edits: readonly number[];
}

/**
 * Returns `transform` with its results cached in `folder`. If the folder can't be read or written, nothing is cached.
 * @param version - identifies the build and the mode of the transformer: another one may return different edits for the same source
 */
export function cacheTransform(transform: Transform, folder: string, version: string): Transform {
  const cache = new ResultCache(folder);
  return (request) => {
    const { source, fileName, format, typescript, removesUnusedImports = false, recordsVariables = false, isOfPackage = false } = request;
    const options = [format, typescript, removesUnusedImports, recordsVariables, isOfPackage, request.probesHandlers === true];
    const entry = cache.entryOf([version, ...options, request.findsStates === true, extname(fileName), keyOfSource(source)]);
    const texts = entry.read();
    if (texts !== undefined) return texts.length === 0 ? null : decode(texts[0]!, texts[1]!, texts[2]!);
    const result = transform(request);
    entry.write(result === null ? [] : encode(result));
    return result;
  };
}

function encode({ sites, edits, skipped }: Instrumentation): readonly string[] {
  const numbers: number[] = [];
  edits.forEach(({ at, remove, text, sites: used = [] }) => {
    numbers.push(at, remove, text.length, used.length);
    for (let index = 0; index < used.length; index++) numbers.push(used[index]!);
  });
  const spots = sites.map((site) => site.spots ?? '');
  const outline: Outline = {
    sites: sites.map((site) => (site.spots === undefined ? site : { ...site, spots: '' })),
    spotLengths: spots.map(({ length }) => length),
    edits: numbers,
    ...(skipped && { skipped }),
  };
  return [JSON.stringify(outline), edits.map(({ text }) => text).join(''), spots.join('')];
}

function decode(outline: string, editTexts: string, spots: string): Instrumentation {
  const { sites, spotLengths, edits, skipped } = JSON.parse(outline) as Outline;
  let start = 0;
  spotLengths.forEach((length, site) => {
    if (length > 0) sites[site]!.spots = spots.slice(start, start + length);
    start += length;
  });
  return { sites, edits: decodeEdits(edits, editTexts), ...(skipped && { skipped }) };
}

function decodeEdits(numbers: readonly number[], texts: string): readonly Edit[] {
  const edits: Edit[] = [];
  let textStart = 0;
  let next = 0;
  while (next < numbers.length) {
    const at = numbers[next++]!;
    const remove = numbers[next++]!;
    const text = texts.slice(textStart, textStart + numbers[next++]!);
    const siteCount = numbers[next++]!;
    edits.push(siteCount === 0 ? { at, remove, text } : { at, remove, text, sites: numbers.slice(next, next + siteCount) });
    textStart += text.length;
    next += siteCount;
  }
  return edits;
}
