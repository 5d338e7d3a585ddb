// Finds the class of an emitter, and announces each new one.

import { createObject, getPrototypeOf, SafeWeakMap } from '../base/intrinsics.ts';
import { EmitterClass } from '../resources/emitterClass.ts';
import { topicOf } from './topics.ts';

const classes = new SafeWeakMap<object, EmitterClass>();
const noPrototype: object = createObject(null);

export function classOf(emitter: object): EmitterClass {
  const prototype: object = getPrototypeOf(emitter) ?? noPrototype;
  const known = classes.get(prototype);
  if (known !== undefined) return known;
  const type = new EmitterClass(prototype);
  classes.set(prototype, type);
  topicOf('emitterClassAdded').publish(prototype, type);
  return type;
}
