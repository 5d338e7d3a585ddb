// Adds the entries of a map when they are first needed.

/** A `Map` or a `WeakMap`. */
type Entries<Key, Value> = Pick<Map<Key, Value>, 'has' | 'get'> & { set(key: Key, value: Value): unknown };

export function entryOf<Key, Value>(map: Entries<Key, Value>, key: Key, create: () => NoInfer<Value>): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  if (!map.has(key)) map.set(key, create());
  return map.get(key)!;
}
