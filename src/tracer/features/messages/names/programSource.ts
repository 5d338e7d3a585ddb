// Answers whether the code that this thread has loaded spells a text. Only such a text of a message can be a name; any other is data.
//
// Indexing all words takes about as long as loading the modules, and most programs ask for a few texts that are there. So a text is
// searched in the source, which is much faster. After a few searches, each also indexes a portion, until no search is needed.

import { dirname, isAbsolute } from 'node:path';
import { fileURLToPath } from 'node:url';
import { attempt } from '../../../../model/attempt.ts';
import { isInPackage } from '../../../../model/userCode.ts';
import { preserveStatValues } from '../../../base/fstatUnobserved.ts';
import { readFileSync, statSync } from '../../../base/originalFs.ts';
import { dataProperty } from '../../../base/properties.ts';
import { hasRoom, refuse } from '../../../base/refusals.ts';
import { findComparedWords } from './comparedWords.ts';
import { findMessageLiterals } from './messageLiterals.ts';
import type { Spelling } from './nameTexts.ts';
import { SourceWords } from './sourceWords.ts';
import { TextHashes } from './textHashes.ts';

/** Further modules, and further characters of user code or of packages, spell nothing. */
const maxModules = 50_000;
const maxLength = 32e6;
const fewSearches = 16;
/** Indexing this much takes a few milliseconds. */
const portionLength = 250_000;
/** A joined text needs the whole index of the user's code. More than this is therefore indexed while it is loaded, not in a callback. */
const maxWaitingLength = 2e6;

/** Node.js reads an imported file as bytes. */
type RawSource = string | Uint8Array;

interface Module {
  readonly name: string;
  /** Undefined until it is known, and empty once it is indexed. V8 keeps the string of a CommonJS module anyway. */
  source: RawSource | undefined;
  /** The index has the words before this position. */
  indexedUntil: number;
}

/** The modules of the user, or those of packages. */
class Modules {
  readonly words = new SourceWords();
  /** In the order of loading. */
  readonly all: Module[] = [];
  readonly compared = new TextHashes();
  readonly messages = new TextHashes();
  /** Whether one was too large. */
  isPartial = false;
  #indexedCount = 0;
  #searches = 0;
  #length = 0;
  #indexedLength = 0;
  #comparedCount = 0;

  get isIndexed(): boolean {
    return this.#indexedCount === this.all.length;
  }

  /** Of the sources that are known and not yet indexed. */
  get waitingLength(): number {
    return this.#length - this.#indexedLength;
  }

  get hasAllCompared(): boolean {
    return this.#comparedCount === this.all.length;
  }

  /** Reads the file if the source is not in memory, and doesn't keep it. */
  sourceOf({ name, source }: Module): string {
    if (source === '' && this.isPartial) return '';
    if (source === undefined || source === '') return attempt(() => this.#read(name)) ?? '';
    return typeof source === 'string' ? source : Buffer.from(source).toString();
  }

  addCompared(): void {
    for (; !this.hasAllCompared; this.#comparedCount++) {
      const source = this.sourceOf(this.all[this.#comparedCount]!);
      findComparedWords(source, (word) => this.compared.add(0, word, 0, word.length));
      findMessageLiterals(source, (text) => this.messages.add(0, text, 0, text.length));
    }
  }

  setSource(module: Module, source: RawSource): void {
    const fits = this.#length + source.length <= maxLength;
    this.isPartial ||= !fits;
    module.source = fits ? source : '';
    this.#length += module.source.length;
  }

  /** Adds `text` to the index if a module spells it. */
  search(text: string): void {
    let isFound = false;
    for (let at = this.#indexedCount; at < this.all.length && !isFound; at++)
      isFound = this.words.addIfSpelled(text, this.#textOf(this.all[at]!), this.all[at]!.indexedUntil);
    if (++this.#searches > fewSearches) this.index(portionLength);
  }

  /** Indexes about this many characters. */
  index(length: number): void {
    for (const goal = this.#indexedLength + length; this.#indexedLength < goal && !this.isIndexed;) {
      const module = this.all[this.#indexedCount]!;
      const source = this.#textOf(module);
      const start = module.indexedUntil;
      module.indexedUntil = this.words.addPart(source, start, start + goal - this.#indexedLength);
      this.#indexedLength += module.indexedUntil - start;
      if (module.indexedUntil < source.length) continue;
      module.source = '';
      this.#indexedCount++;
    }
  }

  #textOf(module: Module): string {
    if (module.source === undefined) this.setSource(module, attempt(() => this.#read(module.name)) ?? '');
    if (typeof module.source === 'string') return module.source;
    const text = attempt(() => Buffer.from(module.source!).toString()) ?? '';
    this.#length += text.length - module.source!.length;
    module.source = text;
    return text;
  }

  #read(name: string): string {
    if (name.startsWith('data:')) return decodeModule(name);
    // Reading a pipe, such as /dev/stdin, would take the program's input.
    const stats = preserveStatValues(() => statSync(name));
    this.isPartial ||= stats.size > maxLength;
    return stats.isFile() && stats.size <= maxLength ? readFileSync(name, 'utf8') : '';
  }
}

export class ProgramSource implements Spelling {
  readonly #known = new Map<string, Module>();
  readonly #own = new Modules();
  readonly #packages = new Modules();
  readonly #bundles: string;
  readonly #unobserved: (read: () => void) => void;
  #hasEvaluated = false;

  /** `bundles`: the folder of the tracer. `unobserved` runs the reading of sources, which must not count as the program's work. */
  constructor(bundles: string, unobserved: (read: () => void) => void = (read) => read()) {
    this.#bundles = bundles;
    this.#unobserved = unobserved;
  }

  /** `name`: a path or a URL. Unless a call gives the `source`, the file is read when a text is searched. */
  addModule(name: string, source?: RawSource): void {
    if (name.startsWith('file:')) return this.addModule(attempt(() => fileURLToPath(name)) ?? '', source);
    const modules = isInPackage(name) ? this.#packages : this.#own;
    const module = this.#known.get(name) ?? this.#create(name, modules);
    if (module === undefined || module.source !== undefined || source === undefined) return;
    // Nothing else keeps the bytes of an ES module, so those of large packages are read again if a text is searched.
    if (typeof source !== 'string' && modules === this.#packages && modules.waitingLength + source.length > maxWaitingLength) return;
    modules.setSource(module, source);
    const excess = this.#own.waitingLength - maxWaitingLength;
    if (excess > 0) this.#unobserved(() => this.#own.index(excess + portionLength));
  }

  #create(name: string, { all }: Modules): Module | undefined {
    if (!isCode(name) || dirname(name) === this.#bundles || !hasRoom(this.#known, maxModules, 'details')) return undefined;
    const module: Module = { name, source: undefined, indexedUntil: 0 };
    this.#known.set(name, module);
    all[all.length] = module;
    return module;
  }

  /** The modules of the user, in the order of loading. */
  get ownModules(): readonly { readonly name: string }[] {
    this.#addEvaluated();
    return this.#own.all;
  }

  get packageModules(): readonly { readonly name: string }[] {
    return this.#packages.all;
  }

  /** The name of a loaded module, for its path or URL. */
  findModule(script: string): string | undefined {
    const name = script.startsWith('file:') ? attempt(() => fileURLToPath(script)) : script;
    return this.#known.get(name ?? '')?.name;
  }

  /** Empty if the module is not loaded, or can't be read. */
  readModule(name: string): string {
    const module = this.#known.get(name);
    return module === undefined ? '' : (isInPackage(name) ? this.#packages : this.#own).sourceOf(module);
  }

  spells(text: string): boolean {
    // A text of a package would otherwise be searched in the user's code each time.
    if (this.#packages.words.has(text) || this.userSpells(text) || this.#search(this.#packages, text)) return true;
    if (!this.#own.isIndexed) this.#unobserved(() => this.#own.index(Number.POSITIVE_INFINITY));
    return this.#own.words.hasJoined(text);
  }

  userSpells(text: string): boolean {
    this.#addEvaluated();
    return this.#search(this.#own, text);
  }

  /** Node.js keeps the code of `--eval`, of standard input and of a worker with `eval` in `process._eval`. */
  #addEvaluated(): void {
    const code = this.#hasEvaluated ? undefined : dataProperty(process, '_eval');
    this.#hasEvaluated = true;
    if (typeof code === 'string') this.addModule(`data:text/javascript,${encodeURIComponent(code.toWellFormed())}`, code);
  }

  userCompares(word: string): boolean {
    if (!this.#own.hasAllCompared) this.#unobserved(() => this.#own.addCompared());
    return this.#own.compared.has(0, word, 0, word.length);
  }

  userHasMessage(text: string): boolean {
    if (!this.#own.hasAllCompared) this.#unobserved(() => this.#own.addCompared());
    return this.#own.messages.has(0, text, 0, text.length);
  }

  #search(modules: Modules, text: string): boolean {
    if (modules.words.has(text)) return true;
    if (!modules.isIndexed) {
      this.#unobserved(() => modules.search(text));
      if (modules.words.has(text)) return true;
    }
    // A limit matters only if a text is missed.
    if (modules.isPartial || modules.words.hashes.isFull) refuse('details');
    return false;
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
