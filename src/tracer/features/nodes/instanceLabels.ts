// Labels the instances that have no field such as `id` with the argument or field that differs between them.
// Without one, the label is an ordinal, because `#3` can be taken for the number that the program uses.
//
// An instance needs its name before its first peer exists, so the name keeps its number, and the reader shows the label.

import { ordinalOf } from '../../../model/texts/copyNames.ts';
import { maxNameLength } from '../../../model/trace/nodes.ts';
import { createObject, SafeWeakMap } from '../../base/intrinsics.ts';
import type { Feature } from '../../sources/feature.ts';
import { someField } from '../instances/contents.ts';
import { callStackOf } from '../instances/installInstances.ts';
import type { Instance } from '../instances/instance.ts';
import type { InstanceNames } from '../instances/instanceNames.ts';
import { isLetter } from '../messages/names/nameTexts.ts';

type Keys = Record<string, string | number>;

interface Peers {
  readonly members: { readonly node: Instance; readonly keys: Keys }[];
  /** The fields whose values have all been different so far, in the order of the parameters, with these values. */
  readonly distinct: Record<string, Record<string, true>>;
  shown: string | undefined;
}

/** A larger number can be an amount or a PIN, unless it counts the instances. */
const maxNumber = 99;

export const instanceLabels: Feature = {
  name: 'the names of instances',
  level: 'full',
  start(tracer) {
    const stack = callStackOf(tracer);
    // A schedule refers to the nodes by their names.
    if (stack === undefined || tracer.isSimulated) return;
    const names = stack.parts.nodeNames;
    const given = new SafeWeakMap<Instance, Record<string, unknown>>();
    const classes: Record<string, Peers> = createObject(null);
    names.onFields = (node, fields) => void given.set(node, addFields(given.get(node) ?? createObject(null), fields, ''));
    names.onRecorded = (node) => {
      if (node.key !== undefined) return;
      classes[node.className] ??= { members: [], distinct: createObject(null), shown: undefined };
      const fields = addFields(given.get(node) ?? createObject(null), node.self?.deref(), '.');
      const keys = keysOf(fields, classes[node.className]!.members.length + 1, names);
      addPeer(classes[node.className]!, node, keys, (each, key) => {
        each.label = labelOf(each, key);
        tracer.recorder.observe('instanceLabel', 0, { node: each.name, label: each.label });
      });
    };
  },
};

function addFields(fields: Record<string, unknown>, owner: unknown, prefix: string): Record<string, unknown> {
  someField(owner, (value, key) => {
    if (typeof value === 'string' || typeof value === 'number') fields[`${prefix}${key}`] ??= value;
    return false;
  });
  return fields;
}

/** A number in a field can be random, so it must count the instances, from 0 or from 1. */
function keysOf(fields: Record<string, unknown>, ordinal: number, names: InstanceNames): Keys {
  const keys: Keys = createObject(null);
  for (const field in fields) {
    const value = fields[field];
    if (!names.isName(value)) continue;
    const isWord = typeof value === 'string' && isLetter(value[0]!);
    if (
      isWord ||
      +value === ordinal ||
      +value === ordinal - 1 ||
      (field[0] !== '.' && +value % 1 === 0 && +value >= 0 && +value <= maxNumber)
    )
      keys[field] = value;
  }
  return keys;
}

function addPeer(peers: Peers, node: Instance, keys: Keys, label: (node: Instance, key: Keys[string]) => void): void {
  const { members, distinct } = peers;
  if (members.length === 0) for (const field in keys) distinct[field] = createObject(null);
  members[members.length] = { node, keys };
  let best: string | undefined;
  for (const field in distinct) {
    const key = keys[field];
    if (key === undefined || distinct[field]![key]) delete distinct[field];
    else {
      distinct[field]![key] = true;
      best ??= field;
    }
  }
  if (members.length === 1) best = undefined;
  if (members.length === 1 && numberOf(node) === 1) return;
  for (let at = best === peers.shown && members.length > 2 ? members.length - 1 : 0; at < members.length; at++)
    label(members[at]!.node, best === undefined ? ordinalOf(numberOf(members[at]!.node)) : members[at]!.keys[best]!);
  peers.shown = best;
}

function numberOf({ name }: Instance): number {
  return +name.slice(name.lastIndexOf('#') + 1);
}

/** With its class, because another class can have the same value. */
function labelOf({ className }: Instance, key: string | number): string {
  return `${className.slice(0, maxNameLength)} ${key}`;
}
