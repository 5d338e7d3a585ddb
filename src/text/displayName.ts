// The names that the timeline shows for tasks which a trace names in the terms of the language specification.

const plainNames: ReadonlyMap<string, string> = new Map([
  ['promise reaction', 'promise callback'],
  ['unknown reaction', 'unknown callback'],
]);

/** Returns all other names unchanged. Like them, the result is not translated. */
export function displayName(name: string): string {
  return plainNames.get(name) ?? name;
}
