// Short texts for the values of the program. No getter, trap or `toString` runs.

import { getOwnPropertyDescriptor, getPrototypeOf, hasOwn } from '../../base/intrinsics.ts';
import { dataProperty, getterOf, isObject } from '../../base/properties.ts';
import { makeRoom } from '../../base/refusals.ts';
import type { KnownObject, KnownObjects } from './objectKinds.ts';
import { type Realm, slice, unbound } from './realm.ts';
import type { SecretValues } from './secretValues.ts';
import type { TextPreviews } from './textPreviews.ts';

/** A preview takes no further member once it has this length. */
export const previewLength = 100;
const maxInnerText = 40;
const maxDepth = 2;
const maxCachedKeys = 4096;
/** Listing the keys takes time for each, so a larger object skips one preview for each further key. */
const maxKeys = 200;
/** The other fields of a request or a response are the state of its stream. */
const streamFields = ['method', 'url', 'statusCode'];

const sizeOfMap = unbound(getterOf<number>(Map.prototype, 'size'));
const sizeOfSet = unbound(getterOf<number>(Set.prototype, 'size'));
const lengthOfBytes = unbound(getterOf<number>(getPrototypeOf(Uint8Array.prototype), 'length'));
const timeOf = unbound(Date.prototype.getTime);
const { keys: keysOf, is: isSame } = Object;

export class Previews {
  readonly #objects: KnownObjects;
  readonly #texts: TextPreviews;
  readonly #secrets: SecretValues;
  readonly #realm: Realm;
  readonly #plainKey: RegExp;
  readonly #shortWord: RegExp;
  /** The previews of keys, each valid until there is a new secret. */
  readonly #keys: Map<string, { readonly preview: string; readonly secrets: number }>;

  constructor(objects: KnownObjects, texts: TextPreviews, secrets: SecretValues, realm: Realm) {
    this.#objects = objects;
    this.#texts = texts;
    this.#secrets = secrets;
    this.#realm = realm;
    this.#keys = new realm.Map();
    this.#shortWord = new realm.RegExp('^(?:[A-Z]?[a-z]{0,11}|.{0,7})$');
    this.#plainKey = new realm.RegExp('^[\\w$]+$');
  }

  /** For anything but an object or a string. */
  ofPrimitive(value: unknown): string {
    if (typeof value === 'symbol') return slice(this.#secrets.maskWithin(this.#realm.String(value)), 0, maxInnerText);
    if (typeof value === 'bigint') return value > 1e100 || value < -1e100 ? '…n' : `${value}n`;
    return isSame(value, -0) ? '-0' : `${value}`;
  }

  /** With no `room`, the members are left out. */
  ofObject(object: object, known: KnownObject, room: number, isSecret: boolean, depth = 0): string {
    const { kind, name } = known;
    const isOpen = room > 0 && depth <= maxDepth;
    if (kind === 'function') return `ƒ ${this.#word(getOwnPropertyDescriptor(object, 'name')?.value) || 'anonymous'}`;
    if (kind === 'array') return this.#ofArray(object as unknown[], isOpen ? room : 0, isSecret, depth);
    if (kind === 'map' || kind === 'set') return this.#ofEntries(object, known, isOpen ? room : 0, isSecret, depth);
    if (kind === 'bytes') return `${name}(${lengthOfBytes(object)})`;
    if (kind === 'date') return new this.#realm.Date(timeOf(object)).toJSON() ?? 'Invalid Date';
    if (kind === 'error') return `${name}(${this.#ofMember(dataProperty(object, 'message') ?? '', 0, false, depth, previewLength)})`;
    if (known.skippedPreviews > 0 && --known.skippedPreviews > 0) return name || '{…}';
    if (!isOpen || (kind !== 'object' && kind !== 'stream')) return name || '{…}';
    const keys = kind === 'stream' ? streamFields : keysOf(object);
    if (keys.length > maxKeys) this.#objects.of(object).skippedPreviews = keys.length - maxKeys + 1;
    const fields = this.#ofFields(object, keys, name !== '', room, isSecret, depth);
    return fields === '' ? name || '{}' : `${name && `${name} `}{ ${fields} }`;
  }

  /** An object with the name of a secret, such as the token of a parser, also has plain words. */
  #isWord(value: unknown): boolean {
    return typeof value === 'string' && this.#shortWord.test(value);
  }

  #word(value: unknown): string {
    return typeof value === 'string' ? slice(value, 0, maxInnerText) : '';
  }

  #ofMember(value: unknown, room: number, isSecret: boolean, depth: number, maxText: number = maxInnerText): string {
    if (typeof value === 'string') return this.#texts.of(value, maxText, isSecret);
    if (!isObject(value)) return this.ofPrimitive(value);
    const known = this.#objects.ofMember(value);
    // An instance within another object is mostly a service that it uses, unless that is a list.
    return this.ofObject(value, known, room, isSecret, depth + (known.kind === 'object' && known.name !== '' ? 2 : 1));
  }

  #ofArray(array: readonly unknown[], room: number, isSecret: boolean, depth: number): string {
    const { length } = array;
    if (room <= 0 && length > 0) return `Array(${length})`;
    let text = '';
    let at = 0;
    // A list of headers or of arguments has the name of a secret before its value.
    for (let isNamed = false; at < length && text.length < room; at++) {
      const item = getOwnPropertyDescriptor(array, at)?.value;
      text += (at > 0 ? ', ' : '') + this.#ofMember(item, room - text.length, isSecret || isNamed, depth);
      isNamed = typeof item === 'string' && this.#secrets.isName(item);
    }
    return at < length ? `[${text}, … ${length - at} more]` : `[${text}]`;
  }

  #ofEntries(collection: object, { kind, name }: KnownObject, room: number, isSecret: boolean, depth: number): string {
    const size = kind === 'map' ? sizeOfMap(collection) : sizeOfSet(collection);
    if (room <= 0 || size === 0) return `${name}(${size})`;
    const { prototype } = kind === 'map' ? this.#realm.Map : this.#realm.Set;
    let text = '';
    for (const [key, value] of prototype.entries.call(collection)) {
      if (text.length >= room) return `${name}(${size}) { ${text}, … }`;
      text += (text && ', ') + (kind === 'map' ? `${this.#ofMember(key, 0, false, depth)} => ` : '');
      text += this.#ofMember(value, room - text.length, isSecret || (typeof key === 'string' && this.#secrets.isName(key)), depth);
    }
    return `${name}(${size}) { ${text} }`;
  }

  /** An instance shows its public fields first. A document of an ORM has none, and keeps its data in one such as `_doc`. */
  #ofFields(object: object, keys: readonly string[], isInstance: boolean, room: number, isSecret: boolean, depth: number): string {
    let text = '';
    for (let round = 0; round < (isInstance ? 3 : 1); round++)
      for (let at = 0; at < keys.length; at++) {
        const key = keys[at]!;
        if (isInstance && round !== (key[0] === '$' ? 2 : key[0] === '_' ? 1 : 0)) continue;
        if (text.length >= room || (round === 2 && text !== '')) return `${text}, …`;
        const field = getOwnPropertyDescriptor(object, key);
        if (field === undefined || (keys === streamFields && !field.value)) continue;
        const inner = (room - text.length) / (keys.length > 3 ? 2 : 1);
        const value = hasOwn(field, 'value')
          ? this.#ofMember(field.value, inner, this.#secrets.isName(key) || (isSecret && !this.#isWord(field.value)), depth)
          : '(getter)';
        text += `${text && ', '}${this.#ofKey(key)}: ${value}`;
      }
    return text;
  }

  #ofKey(key: string): string {
    const known = this.#keys.get(key);
    if (known?.secrets === this.#secrets.count) return known.preview;
    const quoted = this.#texts.of(key, maxInnerText, false);
    const preview = this.#texts.identity === 0 && this.#plainKey.test(key) ? key : quoted;
    makeRoom(this.#keys, maxCachedKeys, null);
    if (key.length <= maxInnerText) this.#keys.set(key, { preview, secrets: this.#secrets.count });
    return preview;
  }
}
