// Classic bugs that the tests of the template `rpc` must catch.

export const bugs: readonly Readonly<Record<'name' | 'file' | 'from' | 'to', string>>[] = [
  {
    name: 'a call that still runs is run again when it arrives twice',
    file: 'src/session.ts',
    from: ' || this.#running.has(id)) return',
    to: ') return',
  },
  {
    name: 'a call that is not idempotent is repeated on a new server',
    file: 'src/client.ts',
    from: "idempotent ? 'sendAgain' : 'sendAgainToSameServer'",
    to: "'sendAgain'",
  },
  {
    name: 'a call whose answer is forgotten runs again',
    file: 'src/session.ts',
    from: 'this.#answered.mayHaveForgotten(id)',
    to: 'false',
  },
  {
    name: 'a call runs although it arrives after its deadline',
    file: 'src/session.ts',
    from: 'call.timeoutMs === 0',
    to: 'false',
  },
  {
    name: 'a stream ignores the pace of its reader',
    file: 'src/stream.ts',
    from: 'await credits.take()',
    to: 'undefined',
  },
  {
    name: 'a server stops without waiting for its running calls',
    file: 'src/admission.ts',
    from: 'if (this.#running === 0) return;',
    to: 'return;',
  },
];
