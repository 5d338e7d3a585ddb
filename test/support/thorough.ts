// Selects the large inputs and the expensive variants of tests, which only `npm run soak -- thorough` runs.

export const isThorough: boolean = process.env.TEST_THOROUGH === 'true';

/** Returns `usual` in `npm test`, and `thorough` in the soak test. */
export function byEffort<Value>(usual: Value, thorough: Value): Value {
  return isThorough ? thorough : usual;
}

/** Returns no items in `npm test`. The soak test finds the test files that import this module, so call it there. */
export function onlyThorough<const Item>(...items: readonly Item[]): readonly Item[] {
  return isThorough ? items : [];
}
