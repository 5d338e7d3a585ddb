// Calls `process.binding` without its deprecation warning, for internals that nothing else gives access to.

/** @throws Error if this Node.js version does not expose the binding */
export function bindingWithoutWarning(name: string): object {
  const internals = process as unknown as { binding(name: string): object; noDeprecation?: boolean };
  // Under `--no-deprecation` there is no warning, and the property is read-only.
  if (internals.noDeprecation === true) return internals.binding(name);
  const before = Object.getOwnPropertyDescriptor(internals, 'noDeprecation');
  // Under `--pending-deprecation` the call would print a warning.
  internals.noDeprecation = true;
  try {
    return internals.binding(name);
  } finally {
    if (before === undefined) delete internals.noDeprecation;
    else Object.defineProperty(internals, 'noDeprecation', before);
  }
}

/** The prototype of all handles of child processes. Creating a handle to get it would use up an async id of the program. */
export function processHandles(): { readonly getAsyncId?: (this: object) => number } {
  const { Process } = bindingWithoutWarning('process_wrap') as { readonly Process: { readonly prototype: object } };
  return Process.prototype;
}
