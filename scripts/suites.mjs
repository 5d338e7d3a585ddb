// The two tiers of tests, and their suites. The name of a suite is its folder below test/.

/**
 * @typedef {object} Suite
 * @property {string} name
 * @property {number} workers - how many of its files run at once
 * @property {string[]} needs - what provide.mjs installs for it
 * @property {Record<string, string>} [env]
 */

/**
 * The suites of a row run in sequence, beside the other row of their tier. The second row has one worker, because a browser or an editor
 * has many processes.
 * @type {Record<'test' | 'integration', Suite[][]>}
 */
export const tiers = {
  test: [
    [
      { name: 'architecture', workers: 2, needs: [] },
      { name: 'unit', workers: 2, needs: [] },
      { name: 'e2e', workers: 3, needs: [] },
    ],
    [
      { name: 'vscode', workers: 1, needs: ['vscode', 'chromium'] },
      { name: 'ui', workers: 1, needs: ['chromium'] },
      { name: 'extension', workers: 1, needs: [] },
    ],
  ],
  integration: [
    [
      { name: 'integration/templates', workers: 1, needs: ['redis'] },
      { name: 'integration/packages', workers: 2, needs: ['loaders', 'libraries', 'runners', 'redis', 'postgres'] },
      { name: 'integration/nodes', workers: 2, needs: [], env: { TEST_OTHER_NODES: 'true' } },
      { name: 'integration/programs', workers: 3, needs: [] },
    ],
    [
      { name: 'integration/editor', workers: 1, needs: ['vscode', 'chromium'] },
      { name: 'integration/pages', workers: 1, needs: ['chromium'] },
    ],
  ],
};

/** Whether one of two paths below test/ leads to the other. The last part of `path` can be the start of a name. @type {(suite: string, path: string) => boolean} */
function overlaps(suite, path) {
  return `${suite}/`.startsWith(`${path}/`) || path.startsWith(`${suite}/`);
}

/**
 * Returns the rows of the suites that these paths below test/ select, each with its part of the paths. No path selects the tier `test`.
 * Throws an Error for a path outside of all suites.
 * @type {(requested: string[]) => (Suite & { paths: string[] })[][]}
 */
export function selectSuites(requested) {
  const paths =
    requested.length > 0 ? requested.map((path) => path.replace(/^test\/|\/$/g, '')) : tiers.test.flat().map(({ name }) => name);
  const rows = tiers.test.map((row, at) => [...row, ...tiers.integration[at]]);
  const names = rows.flat().map(({ name }) => name);
  const unknown = paths.find((path) => !names.some((name) => overlaps(name, path)));
  if (unknown !== undefined) throw new Error(`Unknown suite ${unknown}: expected ${names.join(', ')}, or a path under one of them.`);
  const pathsIn = (name) => paths.filter((path) => overlaps(name, path)).map((path) => (path.length > name.length ? path : `${name}/`));
  return rows.map((row) => row.map((suite) => ({ ...suite, paths: pathsIn(suite.name) })).filter((suite) => suite.paths.length > 0));
}
