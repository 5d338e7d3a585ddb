// Names an instance after the value by which the program tells it from its peers. Uses no regular expression: see nameTexts.ts.

import type { FunctionFacts } from '../../../model/source/instanceProbes.ts';
import { ordinalOf } from '../../../model/texts/copyNames.ts';
import { maxNameLength } from '../../../model/trace/nodes.ts';
import { createObject, isProxy } from '../../base/intrinsics.ts';
import { classNameOf } from '../../base/properties.ts';
import { isDigit, isLetter, isSeparator, type Spelling } from '../messages/names/nameTexts.ts';
import { isData, someField } from './contents.ts';
import type { Instance } from './instance.ts';
import type { Owners } from './owners.ts';

/** In the order of precedence. Each can follow `my`, `node` or a part of the name of the class, as in `replicaId`. */
const keyWords = ['name', 'id', 'pid', 'uid', 'index', 'port', 'address'];
/** A longer number can be a secret. */
const maxDigits = 5;

export class InstanceNames {
  /** Both are for labels. The second gets the arguments of a constructor, and each object of options. */
  onRecorded: ((node: Instance) => void) | undefined;
  onFields: ((node: Instance, fields: unknown) => void) | undefined;
  readonly #spelling: Spelling;
  readonly #owners: Owners;
  /** By class. */
  readonly #counts: Record<string, number> = createObject(null);
  readonly #uses: Record<string, number> = createObject(null);

  constructor(spelling: Spelling, owners: Owners) {
    this.#spelling = spelling;
    this.#owners = owners;
  }

  /** Looks for its key among the arguments of its constructor, and in objects of options. */
  readArguments(node: Instance, { parameters }: FunctionFacts, values: readonly unknown[]): void {
    const fields: Record<string, unknown> = createObject(null);
    for (let at = 0; at < values.length; at++) fields[parameters[at] ?? ''] = values[at];
    this.#readFields(fields, node);
    for (let at = 0; at < values.length; at++) {
      const value = values[at];
      if (!isData(value) || isProxy(value) || this.#owners.ownerOf(value)) continue;
      if (classNameOf(value) === 'Object') this.#readFields(value, node);
      // An object of a class can be a shared network or logger, so its key is a label only if it differs between the instances.
      else this.onFields?.(node, { [parameters[at] ?? '']: this.#keyIn(value, node) });
    }
  }

  /** The name is unique within the thread. */
  choose(node: Instance): string {
    node.key ??= this.#keyIn(node.self?.deref(), node);
    this.#counts[node.className] = (this.#counts[node.className] ?? 0) + 1;
    const { key = `#${this.#counts[node.className]}`, className } = node;
    const name = typeof key === 'string' && key.length > 1 && isLetter(key[0]!) ? key : `${className.slice(0, maxNameLength)} ${key}`;
    this.#uses[name] = (this.#uses[name] ?? 0) + 1;
    return this.#uses[name] === 1 ? name : `${name} ${ordinalOf(this.#uses[name])}`;
  }

  #readFields(fields: object, node: Instance): void {
    if (node.key !== undefined) return;
    this.onFields?.(node, fields);
    node.key = this.#keyIn(fields, node);
  }

  #keyIn(owner: unknown, node: Instance): Instance['key'] {
    let [key, rank]: [Instance['key'], number] = [undefined, keyWords.length];
    someField(owner, (value, field) => {
      const name = `${field}`.toLowerCase().replaceAll('_', '');
      for (let at = 0; at < rank; at++) {
        const prefix = name.endsWith(keyWords[at]!) ? name.slice(0, -keyWords[at]!.length) : '?';
        if (!(prefix === 'my' || prefix === 'node' || node.className.toLowerCase().includes(prefix)) || !this.isName(value)) continue;
        key = keyWords[at] === 'port' ? `:${value}` : value;
        rank = at;
      }
      return false;
    });
    return key;
  }

  /** Whether it consists of short numbers, and of words that the source spells: `3`, `node-3` or `127.0.0.1:7001`, but no UUID. */
  isName(value: unknown): value is string | number {
    const text = typeof value === 'number' ? `${value}` : value;
    if (typeof text !== 'string' || text === '' || text.length > maxNameLength) return false;
    if (this.#spelling.userSpells(text)) return true;
    let words = 0;
    for (let start = 0, end = 0; start < text.length; start = end) {
      const isPart = isDigit(text[start]!) ? isDigit : isLetter(text[start]!) ? isLetter : isSeparator;
      while (end < text.length && isPart(text[end]!)) end++;
      if (end === start || (isPart === isDigit && end - start > maxDigits)) return false;
      const isSpelled = (length: number): boolean => this.#spelling.userSpells(text.slice(start, length));
      if (isPart === isLetter && (++words > 2 || !(end - start === 1 || isSpelled(end) || isSpelled(end + 1)))) return false;
    }
    return true;
  }
}
