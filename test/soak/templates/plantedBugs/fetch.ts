// Classic bugs that the tests of the template `fetch` must catch.

export const bugs: readonly Readonly<Record<'name' | 'file' | 'from' | 'to', string>>[] = [
  {
    name: 'a batch that arrives twice is stored twice',
    file: 'src/storage/doneBits.ts',
    from: 'if (this.has(entry)) return false;',
    to: '',
  },
  {
    name: 'a POST that may have been executed is repeated',
    file: 'src/engine/engine.ts',
    from: 'else if (!isHarmless)',
    to: 'else if (false)',
  },
  {
    name: 'a redirect carries credentials to another origin',
    file: 'src/engine/call.ts',
    from: 'this.hasLeftOrigin = true;',
    to: 'this.hasLeftOrigin = false;',
  },
  {
    name: 'retries have no budget',
    file: 'src/engine/retry.ts',
    from: 'if (this.#tokens < 1) return false;',
    to: '',
  },
  {
    name: 'requests that have failed together return together',
    file: 'src/engine/retry.ts',
    from: 'Math.random() * Math.min(',
    to: 'Math.min(',
  },
  {
    name: 'a run ends without storing its last batch',
    file: 'src/fetchAll.ts',
    from: 'await results.flush();',
    to: '',
  },
];
