// Hashes and random numbers that are the same in every run.

/** FNV-1a with the finalizer of MurmurHash3. Returns an unsigned 32-bit integer. */
export function hashText(text: string): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < text.length; index++) hash = Math.imul(hash ^ text.charCodeAt(index), 0x01000193);
  return scramble(hash);
}

function scramble(value: number): number {
  const first = Math.imul(value ^ (value >>> 16), 0x85ebca6b);
  const second = Math.imul(first ^ (first >>> 13), 0xc2b2ae35);
  return (second ^ (second >>> 16)) >>> 0;
}

/** Returns numbers in [0, 1), like `Math.random`. */
export type Random = () => number;

/** The same `seed` gives the same sequence. */
export function createRandom(seed: string): Random {
  let state = hashText(seed);
  return () => {
    state = (state + 0x9e3779b9) | 0;
    return scramble(state) / 2 ** 32;
  };
}

/** A number between the limits, of which all orders of magnitude are equally likely. */
export function logUniform(random: Random, min: number, max: number): number {
  return min * (max / min) ** random();
}
