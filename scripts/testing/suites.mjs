// The two tiers of tests, and their suites. Each suite is a project of Vitest.

import { filesWithVariants, onlyVariants, withoutVariants } from './variants.mjs';

/**
 * @typedef {object} Suite
 * @property {string} name
 * @property {string[]} [folders] - its folders below test/; by default, its name
 * @property {number} workers - how many of its files run at once
 * @property {string[]} needs - what provide.mjs installs for it
 * @property {Record<string, string>} [env]
 */

/**
 * A part of a suite that one process of vitest runs. `label` names its log. `titles` matches the full names of its tests.
 * @typedef {Suite & { label: string, paths: string[], titles?: RegExp }} SelectedSuite
 */

/**
 * The suites of a row run in sequence, beside the other row of their tier. The second row has one worker, because a browser or an editor
 * has many processes. The first tier has few suites, because each worker of a suite loads the product's modules again.
 * @type {Record<'test' | 'integration', Suite[][]>}
 */
const tiers = {
  test: [
    [{ name: 'node', folders: ['architecture', 'unit', 'extension'], workers: 2, needs: [] }],
    [{ name: 'smoke', workers: 1, needs: ['chromium'] }],
  ],
  integration: [
    [
      { name: 'e2e', workers: 2, needs: [] },
      { name: 'integration/templates', workers: 1, needs: ['redis'] },
      {
        name: 'integration/packages',
        workers: 2,
        needs: ['loaders', 'frameworks', 'operations', 'libraries', 'mappers', 'runners', 'redis', 'postgres'],
      },
      { name: 'integration/brokers', workers: 1, needs: ['redis', 'postgres', 'brokers', 'runners'] },
      { name: 'integration/nodes', workers: 2, needs: [], env: { TEST_OTHER_NODES: 'true' } },
      { name: 'integration/programs', workers: 3, needs: [] },
    ],
    [
      { name: 'browser', folders: ['vscode', 'ui'], workers: 1, needs: ['chromium'] },
      { name: 'integration/journey', workers: 1, needs: ['vscode', 'chromium', 'runners'] },
      { name: 'integration/editor', workers: 1, needs: ['vscode', 'chromium'] },
      { name: 'integration/pages', workers: 1, needs: ['chromium'] },
    ],
  ],
};

export const allSuites = Object.values(tiers).flat(2);

/** @type {(suite: Suite) => string[]} */
export const foldersOf = (suite) => suite.folders ?? [suite.name];

/** The folders whose tests need no software of others but a browser. Other platforms and versions of Node.js run them all. */
export const ownFolders = allSuites.flatMap(foldersOf).filter((folder) => !folder.startsWith('integration/'));

/** Whether one of two paths below test/ leads to the other. The last part of `path` can be the start of a name. @type {(suite: string, path: string) => boolean} */
function overlaps(suite, path) {
  return `${suite}/`.startsWith(`${path}/`) || path.startsWith(`${suite}/`);
}

/** This path selects the variants of all suites of the first tier. It is not a folder. */
const variantsPath = 'integration/variants';

/** @type {(suite: Suite) => SelectedSuite} */
function variantsOf(suite) {
  return { ...suite, label: `${variantsPath}/${suite.name}`, paths: foldersOf(suite).flatMap(filesWithVariants), titles: onlyVariants };
}

/**
 * Returns the rows of the suites that these paths below test/ select, each with its part of the paths. No path selects the tier `test`,
 * and `integration` selects the other tier. Any other path selects whole files, with their variants. Throws an Error for a path outside of all suites.
 * @type {(requested: string[]) => SelectedSuite[][]}
 */
export function selectSuites(requested) {
  if (requested.length === 0) {
    const whole = selectSuites(tiers.test.flat().flatMap(foldersOf));
    return whole.map((row) => row.map((suite) => ({ ...suite, titles: withoutVariants })));
  }
  const secondTier = [
    'integration',
    ...tiers.integration.flat().flatMap((suite) => foldersOf(suite).filter((each) => ownFolders.includes(each))),
  ];
  const paths = requested.map((path) => path.replace(/^test\/|\/$/g, '')).flatMap((path) => (path === 'integration' ? secondTier : [path]));
  const rows = tiers.test.map((row, at) => [...row, ...tiers.integration[at]]);
  const names = [...allSuites.flatMap(foldersOf), variantsPath];
  const unknown = paths.find((path) => !names.some((name) => overlaps(name, path)));
  if (unknown !== undefined) throw new Error(`Unknown suite ${unknown}: expected ${names.join(', ')}, or a path under one of them.`);
  const pathsIn = (name) => paths.filter((path) => overlaps(name, path)).map((path) => (path.length > name.length ? path : `${name}/`));
  return rows.map((row, at) => {
    const suites = row.map((suite) => ({ ...suite, label: suite.name, paths: foldersOf(suite).flatMap(pathsIn) }));
    const variants = pathsIn(variantsPath).length > 0 ? tiers.test[at].map(variantsOf) : [];
    return [...suites, ...variants].filter((suite) => suite.paths.length > 0);
  });
}
