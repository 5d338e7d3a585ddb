// The operators with which the key of a lock can be computed, as in `forks[(i + 1) % forks.length]` or `locks.get('user ' + id)`.

/** Their operands may also be strings. */
export const keyOperators: Readonly<Record<string, (left: number, right: number) => number>> = {
  '+': (left, right) => left + right,
  '-': (left, right) => left - right,
  '*': (left, right) => left * right,
  '%': (left, right) => left % right,
  '&': (left, right) => left & right,
  '^': (left, right) => left ^ right,
};
