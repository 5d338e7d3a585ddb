// Knows what each field of a message is good for, by its key: a name, the envelope of further fields, or a value that the user wants.

import type { ChosenFields } from '../../../../model/contract/chosenFields.ts';
import { hasRoom, makeRoom } from '../../../base/refusals.ts';
import { isIdentifier, KnownNames, type Spelling } from './nameTexts.ts';

/** In the order of precedence. Only these are looked up in an object at level `watch`. */
const usualKeys = ['type', 'kind', 'method', 'op', 'cmd', 'event', 'action'];
/** A key names a message if it has one of these words, and otherwise only those of an envelope, as `messageType` has. */
const nameWords = `${usualKeys.join(' ')} command operation opcode verb rpc tipo comando accion acao evento metodo operacion operacao
  typ befehl aktion commande azione`.split(/\s+/);
const envelopeWords = 'message msg body payload data header packet request req content mensaje mensagem cuerpo corpo nachricht'.split(' ');
const fillWords = ['name', 'of', 'de', 'da'];
/** A key with one of these is not listed among those that were seen, so that the editor does not offer to record its values. */
const secretParts = ['secret', 'pass', 'token', 'key', 'auth', 'cookie', 'credential'];
/** Further keys are data, as in a dictionary. */
const maxFields = 1000;
export const noRank = 99;

export interface Field {
  readonly key: string;
  /** The lowest one names a message: 0 for `--name-field`, {@link noRank} for a field that never does. */
  readonly rank: number;
  /** Whether the fields of an object in it count as those of the message. */
  readonly isEnvelope: boolean;
  /** Its position in `--message-fields`, or −1. */
  readonly position: number;
  /** Whether its value is needed. */
  readonly isRead: boolean;
  readonly names: KnownNames;
  /** Whether its key has yet to be recorded. */
  isNew: boolean;
  /** Whether its key is an identifier, and not named like a secret. */
  readonly isPlain: boolean;
  /** Whether it has yet to be offered as a flag or a number. */
  mayBeOffered: boolean;
}

export class Fields {
  readonly usual: readonly Field[];
  readonly #chosen: ChosenFields;
  readonly #spelling: Spelling;
  readonly #byKey = new Map<string, Field>();
  readonly #byHash = new Map<number, Field>();
  readonly #other: Field;

  constructor(chosen: ChosenFields, spelling: Spelling) {
    this.#spelling = spelling;
    this.#chosen = chosen;
    this.#other = this.of('');
    this.usual = usualKeys.map((key) => this.of(key));
    for (const key of [chosen.nameField ?? '', ...(chosen.valueFields ?? [])]) this.of(key);
  }

  of(key: string): Field {
    const known = this.#byKey.get(key);
    if (known !== undefined || key.length > 40 || !hasRoom(this.#byKey, maxFields, 'details')) return known ?? this.#other;
    const field = describeField(key, this.#chosen, this.#spelling);
    this.#byKey.set(key, field);
    return field;
  }

  /** Creates no string for a key that was seen before. Keys beyond ASCII are not read. */
  at(bytes: Uint8Array, start: number, end: number): Field {
    if (end - start > 40) return this.#other;
    let hash = 0;
    for (let at = start; at < end; at++) hash = (hash * 31 + bytes[at]!) & 0xffffff;
    const known = this.#byHash.get(hash);
    if (known !== undefined && equals(bytes, start, end, known.key)) return known;
    let key = '';
    for (let at = start; at < end; at++) key += fromCharCode(bytes[at]! < 0x80 ? bytes[at]! : 0x3f);
    const field = this.of(key);
    if (field === this.#other) return field;
    makeRoom(this.#byHash, maxFields, null);
    this.#byHash.set(hash, field);
    return field;
  }
}

// Captured at startup, because the program may replace it.
const { fromCharCode } = String;

function describeField(key: string, { nameField, valueFields = [] }: ChosenFields, spelling: Spelling): Field {
  const words = wordsOf(key);
  const rank = key === nameField ? 0 : indexIn(usualKeys, key) + 1 || (isNameKey(words) ? usualKeys.length + 1 : noRank);
  const isEnvelope = words.length === 1 && indexIn(envelopeWords, words[0]!) >= 0;
  const position = indexIn(valueFields, key);
  let isPlain = isIdentifier(key, 0);
  for (let at = 0; at < secretParts.length; at++) isPlain &&= !key.toLowerCase().includes(secretParts[at]!);
  // The trace must show whether `--name-field` was found.
  const isNew = isPlain || rank === 0;
  const names = new KnownNames(rank === 0 ? null : spelling);
  return {
    key,
    rank,
    isEnvelope,
    position,
    isRead: rank < noRank || isEnvelope || position >= 0,
    names,
    isNew,
    isPlain,
    mayBeOffered: isPlain && rank === noRank,
  };
}

function isNameKey(words: readonly string[]): boolean {
  let hasNameWord = false;
  for (let at = 0; at < words.length; at++) {
    const word = words[at]!;
    if (indexIn(nameWords, word) >= 0) hasNameWord = true;
    // `contentType` and `dataType` describe a part of a message.
    else if (word === 'content' || word === 'data' || (indexIn(envelopeWords, word) < 0 && indexIn(fillWords, word) < 0)) return false;
  }
  return hasNameWord;
}

/** `message` and `type` for `messageType` and `MESSAGE_TYPE`. */
function wordsOf(key: string): readonly string[] {
  const words: string[] = [];
  let word = '';
  for (let at = 0; at <= key.length; at++) {
    const unit = key[at] ?? '_';
    const isSeparator = unit === '_' || unit === '-' || unit === '@' || unit === '$';
    if (word !== '' && (isSeparator || (unit >= 'A' && unit <= 'Z' && key[at - 1]! >= 'a'))) {
      words[words.length] = word.toLowerCase();
      word = '';
    }
    if (!isSeparator) word += unit;
  }
  return words;
}

/** The program may have replaced the methods of arrays. */
function indexIn(list: readonly string[], text: string): number {
  for (let at = 0; at < list.length; at++) if (list[at] === text) return at;
  return -1;
}

function equals(bytes: Uint8Array, start: number, end: number, text: string): boolean {
  if (end - start !== text.length) return false;
  for (let at = start; at < end; at++) if (bytes[at] !== text.charCodeAt(at - start)) return false;
  return true;
}
