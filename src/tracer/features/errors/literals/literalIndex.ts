// Collects the literals of the code that a thread has loaded, a portion at a time, and near code first.

import { attempt } from '../../../../model/attempt.ts';
import { fixedTextsFileName } from '../../../../model/contract/launch.ts';
import { bindingWithoutWarning } from '../../../base/bindingWithoutWarning.ts';
import { join } from '../../../base/joinPath.ts';
import { readFileSync } from '../../../base/originalFs.ts';
import { dataProperty } from '../../../base/properties.ts';
import type { ProgramSource } from '../../messages/names/programSource.ts';
import { TextHashes } from '../../messages/names/textHashes.ts';
import type { Literals } from './keepLiterals.ts';
import { CodeScanner, type CodeVisitor } from './scanCode.ts';
import { isPhrase, TextParts } from './textParts.ts';

const builtInPrefix = 'node:';
/** Node.js hides the frames of the code that words its errors. */
const wordingOfNode = ['node:internal/errors', 'node:internal/assert/assertion_error'];
/** Opening a file takes as long as scanning this many characters. */
const costOfFile = 2000;

/** The files of one distance. */
class ScanQueue {
  readonly #seen = new Set<string>();
  readonly #waiting: string[] = [];
  readonly #visitor: CodeVisitor;
  #next = 0;
  #scanner: CodeScanner | undefined;

  constructor(visitor: CodeVisitor) {
    this.#visitor = visitor;
  }

  get isDone(): boolean {
    return this.#scanner === undefined && this.#next === this.#waiting.length;
  }

  has(name: string): boolean {
    return this.#seen.has(name);
  }

  add(name: string): void {
    if (this.#seen.has(name)) return;
    this.#seen.add(name);
    this.#waiting.push(name);
  }

  /** @returns how much of `length` is left */
  scan(length: number, read: (name: string) => string): number {
    let left = length;
    while (left > 0 && !this.isDone) {
      this.#scanner ??= new CodeScanner(read(this.#waiting[this.#next++]!), this.#visitor);
      left -= this.#scanner.scan(left) + costOfFile;
      if (this.#scanner.isDone) this.#scanner = undefined;
    }
    return left;
  }
}

export class LiteralIndex implements Literals {
  readonly near: TextParts = new TextParts();
  readonly distant: readonly TextParts[];
  readonly #source: ProgramSource;
  readonly #builtIns = attempt(() => bindingWithoutWarning('natives'));
  readonly #nearFiles: ScanQueue;
  readonly #distantFiles: ScanQueue;
  /** They wait behind the user's code, because one of them can have a megabyte. */
  readonly #nearBuiltIns = new Set<string>(wordingOfNode);
  /** How many modules of each list are in a queue. */
  readonly #queued = { own: 0, packages: 0, builtIns: 0 };

  /** `bundles`: the folder of the tracer. */
  constructor(source: ProgramSource, bundles: string) {
    const { near } = this;
    const phrases = new TextParts();
    this.#source = source;
    this.distant = [readFixedTexts(bundles), phrases];
    this.#nearFiles = new ScanQueue({
      literal(text) {
        near.addLiteral(text);
        near.addNamesIn(text);
      },
      identifier: (name) => near.addName(name),
    });
    this.#distantFiles = new ScanQueue({ literal: (text) => phrases.addLiteral(text, isPhrase) });
  }

  /** Whether the index has all code that was known at the last call of {@link advance}. */
  get isComplete(): boolean {
    return this.#nearFiles.isDone && this.#distantFiles.isDone;
  }

  /** Makes the files on the stack of an error near. A stack is a text that the program can set, so only loaded code counts. */
  addStack(scripts: readonly string[]): void {
    for (const script of scripts) {
      const name = this.#source.findModule(script);
      if (name !== undefined) this.#nearFiles.add(name);
      else if (script.startsWith(builtInPrefix)) this.#nearBuiltIns.add(script);
    }
  }

  /** Scans about `length` further characters. */
  advance(length: number): void {
    this.#queueLoaded();
    const left = this.#nearFiles.scan(length, (name) => this.#read(name));
    this.#distantFiles.scan(left, (name) => (this.#nearFiles.has(name) ? '' : this.#read(name)));
  }

  #queueLoaded(): void {
    const queued = this.#queued;
    const { ownModules, packageModules } = this.#source;
    for (; queued.own < ownModules.length; queued.own++) this.#nearFiles.add(ownModules[queued.own]!.name);
    for (const name of this.#nearBuiltIns) this.#nearFiles.add(name);
    for (; queued.packages < packageModules.length; queued.packages++) this.#distantFiles.add(packageModules[queued.packages]!.name);

    const loadedByNode = dataProperty(process, 'moduleLoadList') as readonly string[];
    for (; queued.builtIns < loadedByNode.length; queued.builtIns++)
      this.#distantFiles.add(loadedByNode[queued.builtIns]!.replace('NativeModule ', builtInPrefix));
  }

  #read(name: string): string {
    if (!name.startsWith(builtInPrefix)) return this.#source.readModule(name);
    const code = dataProperty(this.#builtIns, name.slice(builtInPrefix.length));
    return typeof code === 'string' ? code : '';
  }
}

/** The file is the memory of a `TextHashes`, which `scripts/fixedTexts.mjs` writes. A program's permissions may forbid reading it. */
function readFixedTexts(bundles: string): TextParts {
  const bytes = attempt(() => readFileSync(join(bundles, fixedTextsFileName)));
  return new TextParts(new TextHashes(bytes && new Int32Array(bytes.buffer, bytes.byteOffset, bytes.length / 4)));
}
