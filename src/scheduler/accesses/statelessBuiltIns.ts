// The built-ins whose functions use only their receiver and their arguments. `e2e/search/footprints` has a case for each name.
//
// Any other built-in may have a state of its own, so a step that uses it conflicts with all others.

export const statelessGlobals: readonly string[] = `Object Array Number Boolean String Symbol BigInt Date RegExp Promise Map Set Math JSON
  Reflect Error AggregateError RangeError ReferenceError SyntaxError TypeError parseInt parseFloat isNaN isFinite encodeURIComponent
  decodeURIComponent ArrayBuffer DataView Int8Array Uint8Array Int16Array Uint16Array Int32Array Uint32Array Float32Array Float64Array
  BigInt64Array Buffer structuredClone queueMicrotask setTimeout setInterval setImmediate`.split(/\s+/);

/** The stateless exports of each module. */
export const statelessExports: Readonly<Record<string, 'all' | readonly string[]>> = {
  assert: 'all',
  events: 'all',
  fs: 'all',
  'fs/promises': 'all',
  os: ['arch', 'platform'],
  path: 'all',
  'timers/promises': 'all',
  util: ['format', 'inspect', 'isDeepStrictEqual', 'promisify', 'types'],
};
