// Knows which objects are nodes, and which are parts that a node has created, such as its log or its current role.

import { maxInstances } from '../../../model/trace/nodes.ts';
import { createObject, getOwnPropertyDescriptor, getPrototypeOf, isProxy, SafeWeakMap, SafeWeakRef } from '../../base/intrinsics.ts';
import { dataProperty } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import { peek } from '../sharedState/operands.ts';
import { isData } from './contents.ts';
import { Instance, unknownNode } from './instance.ts';

export class Owners {
  readonly #chosen: readonly string[];
  readonly #recorder: Recorder;
  readonly #matched: Record<string, true> = createObject(null);
  readonly #instances = new SafeWeakMap<object, Instance>();
  readonly #parts = new SafeWeakMap<object, Instance>();
  /** By prototype: the name of its class; empty if neither that nor a base class is chosen. */
  readonly #classes = new SafeWeakMap<object, string>();
  #total = 0;

  constructor(chosen: readonly string[], recorder: Recorder) {
    this.#chosen = chosen;
    this.#recorder = recorder;
  }

  /** The node that this value is. */
  instanceOf(value: unknown): Instance | undefined {
    return isData(value) ? this.#instances.get(value) : undefined;
  }

  /** The node that this value is, or is a part of. */
  ownerOf(value: unknown): Instance | undefined {
    return isData(value) ? (this.#instances.get(value) ?? this.#parts.get(value)) : undefined;
  }

  /** Empty unless the objects with this prototype are nodes. */
  classOf(prototype: unknown): string {
    if (!isData(prototype)) return '';
    const known = this.#classes.get(prototype);
    if (known !== undefined || isProxy(prototype)) return known ?? '';
    const made = dataProperty(prototype, 'constructor');
    const own: unknown = typeof made === 'function' && !isProxy(made) ? getOwnPropertyDescriptor(made, 'name')?.value : '';
    const name = typeof own === 'string' ? own : '';
    const isChosen = this.#chosen.includes(name);
    const inherited = this.classOf(getPrototypeOf(prototype));
    if (isChosen) this.noteMatch(name);
    const className = isChosen || inherited !== '' ? name || inherited : '';
    this.#classes.set(prototype, className);
    return className;
  }

  /** The program is about to call `new` on the value of a variable with this name. */
  noteHolder(name: string, made: unknown): void {
    const prototype = peek(made, 'prototype');
    if (!isData(prototype) || !this.#chosen.includes(name)) return;
    if (this.classOf(prototype) === '') this.#classes.set(prototype, name);
    this.noteMatch(name);
  }

  /** The report names those of `--instances` that have matched nothing. */
  noteMatch(name: string): void {
    if (!this.#matched[name]) this.#recorder.observe('instancesMatched', 0, { name });
    this.#matched[name] = true;
  }

  create(className: string): Instance {
    if (++this.#total === maxInstances + 1)
      this.#recorder.note(
        `A thread has rows for up to ${maxInstances} instances. The further ones of ${className} have no rows, and their ` +
          'messages have an unknown sender. Run a smaller cluster, or name a class with fewer instances.',
      );
    if (this.#total > maxInstances) return unknownNode;
    return new Instance(className);
  }

  /** Makes the object the node itself if it is of a chosen class, and otherwise a part of it. */
  bind(object: unknown, node: Instance): void {
    if (!isData(object) || isProxy(object) || this.#instances.has(object)) return;
    if (this.classOf(getPrototypeOf(object)) === '') this.#parts.set(object, node);
    else this.represent(object, node);
  }

  /** The object stands for the node, as the result of a chosen function does. It is then never a message. */
  represent(object: object, node: Instance): void {
    this.#instances.set(object, node);
    node.self ??= new SafeWeakRef(object);
  }

  /** An object that has reached another node is a message, or belongs to both. */
  share(object: object, receiver: Instance): void {
    if ((this.#parts.get(object) ?? receiver) !== receiver) this.#parts.delete(object);
  }
}
