// Records which own data fields of the instances change, so that the editor can offer them for `--node-state`. It records no values.

import { isRoleName } from '../../../model/source/factProbes.ts';
import { maxNameLength, maxSeenFields } from '../../../model/trace/nodes.ts';
import { Budget } from '../../base/budget.ts';
import { createObject, isProxy, SafeWeakMap } from '../../base/intrinsics.ts';
import { classNameOf, isObject } from '../../base/properties.ts';
import type { Recorder } from '../../recording/recorder.ts';
import type { Feature } from '../../sources/feature.ts';
import { someField } from '../instances/contents.ts';
import { callStackOf } from '../instances/installInstances.ts';
import { type Instance, unknownNode } from '../instances/instance.ts';
import type { Spelling } from '../messages/names/nameTexts.ts';
import { namesOf } from '../messages/names/naming.ts';

export const changedFields: Feature = {
  name: 'changed fields',
  level: 'full',
  start(tracer) {
    const stack = callStackOf(tracer);
    if (stack === undefined) return;
    const fields = new ChangedFields(tracer.recorder, namesOf(tracer)!.spelling);
    stack.onRun = (node) => fields.noteRun(node);
    return { afterActivity: () => fields.compareLast(), beforeEnd: () => fields.compareAll(), checkpoint: () => fields.repeat() };
  },
};

class ChangedFields {
  readonly #recorder: Recorder;
  readonly #spelling: Spelling;
  /** What each field had when its node first ran after its creation. */
  readonly #first = new SafeWeakMap<Instance, Record<string, unknown>>();
  readonly #nodes: Instance[] = [];
  readonly #changed: string[] = [];
  /** Reading the fields of a node takes about as long as recording a message. */
  readonly #comparisons = new Budget(2000, 1e7);
  #last: Instance | undefined;

  constructor(recorder: Recorder, spelling: Spelling) {
    this.#recorder = recorder;
    this.#spelling = spelling;
  }

  /** The code of the node is about to run. */
  noteRun(node: Instance): void {
    this.compareLast();
    if (node.self === undefined || node === unknownNode) return;
    this.#last = node;
    if (this.#first.has(node)) return;
    const first: Record<string, unknown> = createObject(null);
    this.#first.set(node, first);
    this.#nodes[this.#nodes.length] = node;
    someField(node.self.deref(), (value, key) => {
      first[key] = this.#stateOf(value, `${key}`);
      return false;
    });
  }

  compareLast(): void {
    if (this.#last !== undefined && this.#comparisons.take(this.#recorder.clock.time)) this.#compare(this.#last);
    this.#last = undefined;
  }

  compareAll(): void {
    for (let at = 0; at < this.#nodes.length; at++) this.#compare(this.#nodes[at]!);
  }

  repeat(): void {
    for (let at = 0; at < this.#changed.length; at++) this.#recorder.observe('fieldChanged', 0, { name: this.#changed[at]! });
  }

  #compare(node: Instance): void {
    const [first, changed] = [this.#first.get(node)!, this.#changed];
    someField(node.self!.deref(), (value, name) => {
      if (typeof name !== 'string' || changed.length === maxSeenFields) return true;
      const state = this.#stateOf(value, name);
      if (state === undefined || state === first[name]) return false;
      for (let at = 0; at < changed.length; at++) if (changed[at] === name) return false;
      // Any other key is data, or belongs to a base class of Node.js or of a package.
      if (!this.#spelling.userSpells(name)) return false;
      changed[changed.length] = name;
      this.#recorder.observe('fieldChanged', 0, { name });
      return false;
    });
  }

  /** Undefined for no value, and for an object, unless its class is a role. */
  #stateOf(value: unknown, key: string): unknown {
    if (typeof value === 'string') return value.length <= maxNameLength ? value : undefined;
    if (typeof value === 'number') return `${value}`;
    if (typeof value === 'boolean' || typeof value === 'symbol') return value;
    if (!isObject(value) || isProxy(value)) return undefined;
    const name = isRoleName(key) ? classNameOf(value) : '';
    return name === '' || name in globalThis ? undefined : name;
  }
}
