// Answers whether the code that this thread has loaded spells a text. Only such a text of a message can be a name; any other is data.

import type { Stats } from 'node:fs';
import { dirname, isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { attempt } from '../../../../model/attempt.ts';
import { isInPackage } from '../../../../model/userCode.ts';
import { preserveStatValues } from '../../../base/fstatUnobserved.ts';
import { readFileSync, statSync } from '../../../base/originalFs.ts';
import { dataProperty } from '../../../base/properties.ts';
import { hasRoom, refuse } from '../../../base/refusals.ts';
import type { Spelling } from './nameTexts.ts';
import { SourceWords } from './sourceWords.ts';

/** Further modules, and further bytes of user code or of packages, spell nothing. */
const maxModules = 50_000;
const maxBytes = 32e6;

/** Adds the words of a file to `words`. `read` returns its text. */
export type AddWords = (words: SourceWords, path: string, stats: Stats, read: () => string) => void;

const addUncached: AddWords = (words, _path, _stats, read) => words.add(read());

/** The modules of the user, or those of packages. */
class Modules {
  readonly words = new SourceWords();
  /** Paths and URLs, in the order of loading. */
  readonly names: string[] = [];
  readCount = 0;
  bytes = 0;
  /** Whether one was too large. */
  isPartial = false;
}

/** A question takes O(1) after {@link readAll}. Otherwise it first reads modules until it has found its text, each at most once. */
export class ProgramSource implements Spelling {
  readonly #known = new Set<string>();
  readonly #own = new Modules();
  readonly #packages = new Modules();
  readonly #bundles: string;
  readonly #unobserved: (read: () => void) => void;
  readonly #addWords: AddWords;
  #hasEvaluated = false;

  /** `bundles`: the folder of the tracer. `unobserved` runs the reading of files, which must not count as the program's work. */
  constructor(bundles: string, unobserved: (read: () => void) => void = (read) => read(), addWords: AddWords = addUncached) {
    this.#bundles = bundles;
    this.#unobserved = unobserved;
    this.#addWords = addWords;
  }

  /** `name`: a path or a URL. */
  addModule(name: string): void {
    if (this.#known.has(name) || !hasRoom(this.#known, maxModules, 'details')) return;
    if (name.startsWith('file:')) return this.addModule(attempt(() => fileURLToPath(name)) ?? '');
    if (!isCode(name) || dirname(name) === this.#bundles) return;
    this.#known.add(name);
    const { names } = isInPackage(name) ? this.#packages : this.#own;
    names[names.length] = name;
  }

  /** Reads the modules that were added since the last call. */
  readAll(): void {
    this.#readUntil(this.#own);
    this.#readUntil(this.#packages);
  }

  spells(text: string): boolean {
    return this.userSpells(text) || this.#own.words.hasJoined(text) || this.#search(this.#packages, text);
  }

  userSpells(text: string): boolean {
    // Node.js keeps the code of `--eval`, of standard input and of a worker with `eval` here.
    const evaluated = this.#hasEvaluated ? undefined : dataProperty(process, '_eval');
    this.#hasEvaluated = true;
    if (typeof evaluated === 'string') this.#own.words.add(evaluated);
    return this.#search(this.#own, text);
  }

  #search(modules: Modules, text: string): boolean {
    this.#readUntil(modules, text);
    if (modules.words.has(text)) return true;
    // A limit matters only if a text is missed.
    if (modules.isPartial || modules.words.hashes.isFull) refuse('details');
    return false;
  }

  #readUntil(modules: Modules, text?: string): void {
    const { words, names } = modules;
    const mustRead = (): boolean => modules.readCount < names.length && (text === undefined || !words.has(text));
    if (mustRead())
      this.#unobserved(() => {
        while (mustRead()) attempt(() => this.#read(modules, names[modules.readCount++]!));
      });
  }

  #read(modules: Modules, name: string): void {
    if (name.startsWith('data:')) return modules.words.add(decodeModule(name));
    // Reading a pipe, such as /dev/stdin, would take the program's input.
    const stats = preserveStatValues(() => statSync(name));
    if (!stats.isFile()) return;
    const fits = modules.bytes + stats.size <= maxBytes;
    modules.isPartial ||= !fits;
    if (!fits) return;
    modules.bytes += stats.size;
    this.#addWords(modules.words, name, stats, () => readFileSync(name, 'utf8'));
  }
}

/** A JSON module holds data, such as a configuration with its passwords. */
function isCode(name: string): boolean {
  return (
    name.startsWith('data:text/javascript') ||
    (isAbsolute(name) && !name.endsWith('.json') && !name.endsWith('.node') && !name.endsWith('.wasm'))
  );
}

function decodeModule(url: string): string {
  const comma = url.indexOf(',');
  const text = decodeURIComponent(url.slice(comma + 1));
  return url.endsWith(';base64', comma) ? Buffer.from(text, 'base64').toString() : text;
}
