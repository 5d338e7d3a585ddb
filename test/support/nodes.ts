// The Node versions that the tests run programs on.

export interface TestedNode {
  /** The supported version, as in the documentation. */
  readonly version: '22.18' | '24' | '26';
  /** Path of the executable. */
  readonly path: string;
}

/** All supported versions, for the few tests that prove most of the support: the version that runs the tests, and those that scripts/test.mjs has found. */
export const allNodes: readonly TestedNode[] = [
  { version: '22.18', path: pathIn('NODE_22') },
  { version: '24', path: process.execPath },
  { version: '26', path: pathIn('NODE_26') },
];

/** The version that runs the tests. Under `npm run soak -- nodes`, these are the other supported versions instead. */
export const nodes: readonly TestedNode[] = allNodes.filter(({ version }) =>
  process.env.TEST_OTHER_NODES === 'true' ? version !== '24' : version === '24',
);

function pathIn(variable: 'NODE_22' | 'NODE_26'): string {
  const path = process.env[variable];
  if (path !== undefined && path !== '') return path;
  throw new Error(`${variable} is not set. Run the tests with npm test, or set it to the path of that Node executable.`);
}
