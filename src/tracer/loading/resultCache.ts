// Caches results on disk, by the text of their inputs.
//
// The program executes what an entry contains. So an entry counts only if no other user could have written it, and if its checksum matches.

import { attempt } from '../../model/attempt.ts';
import { contentKey } from '../../model/contentKey.ts';
import { join } from '../base/joinPath.ts';
import { readCacheFile, readExactly, writeCacheFile, writeParts } from './cacheFiles.ts';

/** A list of texts. No method throws. */
interface CacheEntry {
  /** Undefined if there is no file that can be used. */
  read(): readonly string[] | undefined;
  write(texts: readonly string[]): void;
}

/** If the folder can't be read or written, nothing is cached. */
export class ResultCache {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** Returns the entry for `inputs`, or computes and stores it. */
  get<T>(inputs: readonly unknown[], compute: () => T, isCurrent: (entry: T) => boolean = () => true): T {
    const entry = this.entryOf(inputs);
    const stored = readJson<T>(entry);
    if (stored !== undefined && isCurrent(stored)) return stored;
    const result = compute();
    entry.write([JSON.stringify(result)]);
    return result;
  }

  /** Undefined if there is no entry that can be used. */
  find<T>(inputs: readonly unknown[]): T | undefined {
    return readJson(this.entryOf(inputs));
  }

  entryOf(inputs: readonly unknown[]): CacheEntry {
    const file = join(this.#folder, `${contentKey(inputs.join('\n'))}.texts`);
    const readBytes = (): Buffer => readCacheFile(file, (descriptor, { size }) => readExactly(descriptor, Buffer.allocUnsafeSlow(size)));
    return {
      read: () => attempt(() => decodeTexts(readBytes())),
      write: (texts) => writeCacheFile(file, (temporary) => writeParts(temporary, [encodeTexts(texts)])),
    };
  }
}

function readJson<T>(entry: CacheEntry): T | undefined {
  const json = entry.read()?.[0];
  return json === undefined ? undefined : attempt(() => JSON.parse(json) as T);
}

/** A file consists of words: a checksum, the number of texts, and the size of each. The texts follow in UTF-8, and zeros fill the last word. */
const wordBytes = 4;
const checksumWord = 0;
const countWord = 1;
const firstSizeWord = 2;

function encodeTexts(texts: readonly string[]): Buffer {
  let start = (firstSizeWord + texts.length) * wordBytes;
  const end = texts.reduce((sum, text) => sum + Buffer.byteLength(text), start);
  const words = new Int32Array(Math.ceil(end / wordBytes));
  const bytes = Buffer.from(words.buffer);
  words[countWord] = texts.length;
  texts.forEach((text, index) => {
    const size = bytes.write(text, start);
    words[firstSizeWord + index] = size;
    start += size;
  });
  words[checksumWord] = checksumOf(words);
  return bytes;
}

/** `bytes` must have its memory for itself. @throws RangeError if it ends within a word */
function decodeTexts(bytes: Buffer): readonly string[] | undefined {
  const words = new Int32Array(bytes.buffer);
  if (words[checksumWord] !== checksumOf(words)) return undefined;
  const texts: string[] = [];
  const count = words[countWord]!;
  let start = (firstSizeWord + count) * wordBytes;
  for (let index = 0; index < count; index++) {
    const end = start + words[firstSizeWord + index]!;
    texts[index] = bytes.toString('utf8', start, end);
    start = end;
  }
  return texts;
}

/** Each step can be undone, so one changed word always changes the result. */
function checksumOf(words: Int32Array): number {
  const { length } = words;
  let sum = length;
  for (let at = countWord; at < length; at++) sum = Math.imul(sum ^ (sum >>> 15) ^ words[at]!, 0x2c1b3c6d);
  return sum;
}
