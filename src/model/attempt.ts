// Reads something that may be missing or invalid.

/** Returns undefined if `action` throws. */
export function attempt<Value>(action: () => Value): Value | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
