// Turns a command of MongoDB into its shape and its inputs.
//
//     { update: 'carts', updates: [{ q: { n: { $gt: 1 } }, u: { $set: { items: [{ id: 7 }], 'a@b.c': null } } }], lsid }
//     {"update":"carts","updates":[{"q":{"n":{"$gt":"$1"}},"u":{"$set":{"items":"$2","?3":null}}}]}
//
// The whole value of `items` is one input. The name `a@b.c` may be data, so it is the third input.
// A driver can send a list such as `updates` after the command, as a document sequence. That has the same shape.

import { unknownHash, type ValueHash } from '../../../../model/trace/commandContent.ts';
import { endOfText, type Statement, textOf, unnamed } from '../decoder.ts';
import { littleEndian32 } from '../frames.ts';
import { bson } from '../mongoOutcome.ts';
import { BsonFields, isFieldName } from './bsonFields.ts';
import { createDraft, type Draft, maxInputs } from './draft.ts';
import type { ValueHasher } from './valueHasher.ts';

/** What the fields of a document are: options of the command, conditions or changes, or stored values. */
type Part = 'options' | 'query' | 'stored';

const sessionFields: ReadonlySet<string> = new Set(
  `$db lsid txnNumber startTransaction $clusterTime $readPreference readConcern writeConcern comment maxTimeMS \
apiVersion apiStrict apiDeprecationErrors`.split(' '),
);
const sequenceNames: ReadonlySet<string> = new Set(['documents', 'updates', 'deletes']);
const sequenceKind = 1;
const maxDepth = 20;
// Captured at startup, because the program may replace it.
const { stringify } = JSON;

/** `end`: of the known bytes. */
export function readMongoCommand(hasher: ValueHasher, statement: Statement, bytes: Buffer, document: number, end: number): Draft {
  const builder = new ShapeBuilder(hasher);
  const { draft } = builder;
  const words = statement.name.split(' ');
  if (statement.role === 'other' && statement !== unnamed) draft.shape = `{"${words[0]}":null}`;
  else if (words.length < 2) draft.shape = '';
  else builder.build(`"${words[0]}":${stringify(words[1])}`, bytes, document, end);
  return draft;
}

class ShapeBuilder {
  readonly draft = createDraft(unknownHash);
  readonly #hasher: ValueHasher;
  readonly #inputs: ValueHash[] = [];
  #count = 0;
  #isReadable = true;

  constructor(hasher: ValueHasher) {
    this.#hasher = hasher;
  }

  /** `first`: the shape of the first field. */
  build(first: string, bytes: Buffer, document: number, end: number): void {
    const documentEnd = document + littleEndian32(bytes, document);
    this.draft.shape = '';
    if (documentEnd <= document || documentEnd > end) return;

    const fields = new BsonFields(bytes, document, documentEnd);
    let text = first;
    fields.next();
    while (fields.next()) {
      const { name } = fields;
      if (name === '$db') this.draft.database = fields.hash(this.#hasher);
      if (!sessionFields.has(name)) text += `,${this.#field(fields, name, 'options', 0)}`;
    }
    if (documentEnd < end) text += `,${this.#sequence(bytes, documentEnd, end)}`;
    if (!this.#isReadable || !fields.isAtEnd) return;
    this.draft.shape = `{${text}}`;
    this.draft.inputs = this.#inputs;
  }

  /** It has its kind, its size, its name and its documents, and must fill the rest of the message. */
  #sequence(bytes: Buffer, start: number, end: number): string {
    const nameEnd = endOfText(bytes, start + 5, end);
    const name = textOf(bytes, start + 5, nameEnd);
    this.#isReadable &&= bytes[start] === sequenceKind && sequenceNames.has(name) && start + 1 + littleEndian32(bytes, start + 1) === end;
    let text = '';
    for (let at = nameEnd + 1; at < end && this.#isReadable;) {
      const documentEnd = at + littleEndian32(bytes, at);
      this.#isReadable = documentEnd > at && documentEnd <= end;
      if (!this.#isReadable) break;
      const item = this.#items(new BsonFields(bytes, at, documentEnd), false, partWithin('options', name, false)!, 1);
      text += text === '' ? item : `,${item}`;
      at = documentEnd;
    }
    return `"${name}":[${text}]`;
  }

  #field(fields: BsonFields, name: string, part: Part, depth: number): string {
    const key = isFieldName(name) ? name : `?${this.#add(this.#hasher.ofLatin1(name))}`;
    return `"${key}":${this.#value(fields, partWithin(part, name, fields.hasOperator), depth)}`;
  }

  #value(fields: BsonFields, part: Part | null, depth: number): string {
    if (fields.type === bson.null) return 'null';
    const inner = part !== null && depth < maxDepth ? fields.enter() : undefined;
    if (inner === undefined) return `"$${this.#add(fields.hash(this.#hasher))}"`;
    return this.#items(inner, fields.type === bson.array, part!, depth);
  }

  #items(inner: BsonFields, isArray: boolean, part: Part, depth: number): string {
    let text = '';
    while (inner.next()) {
      const item = isArray ? this.#value(inner, part, depth + 1) : this.#field(inner, inner.name, part, depth + 1);
      text += text === '' ? item : `,${item}`;
    }
    this.#isReadable &&= inner.isAtEnd;
    return isArray ? `[${text}]` : `{${text}}`;
  }

  /** @returns its number */
  #add(hash: ValueHash): number {
    if (this.#count < maxInputs) this.#inputs[this.#count] = hash;
    return ++this.#count;
  }
}

/** Null if the whole value of the field is one input. */
function partWithin(part: Part, name: string, hasOperator: boolean): Part | null {
  if (part === 'stored' || name === '$eq') return null;
  if (part === 'options' && (name === 'updates' || name === 'deletes')) return 'options';
  if (part === 'options') return name === 'documents' ? 'stored' : 'query';
  if (name === '$set' || name === '$setOnInsert') return 'stored';
  return name[0] === '$' || hasOperator ? 'query' : null;
}
