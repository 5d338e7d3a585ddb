// Reads test/skips.md: the tests that may be skipped, and those that can't run on a platform.

import { readFileSync } from 'node:fs';

/** For each heading, whether its tests are left out on this platform. */
const isLeftOutBy = {
  'Only on Linux': process.platform !== 'linux',
  'Not on Windows': process.platform === 'win32',
  'Not under Wine': process.platform === 'win32' && process.env.WINEPREFIX !== undefined,
};

const entries = readFileSync(new URL('../test/skips.md', import.meta.url), 'utf8')
  .split(/^## /m)
  .flatMap((section) => {
    const heading = section.split('\n', 1)[0].trim();
    return Array.from(section.matchAll(/^- ((?:`[^`]+`(?:, )?)+): \S/gm)).flatMap(([, names]) =>
      Array.from(names.matchAll(/`([^`]+)`/g), ([, name]) => ({ name, isLeftOut: isLeftOutBy[heading] })),
    );
  });

const leftOut = entries.filter(({ isLeftOut }) => isLeftOut).map(({ name }) => name);
const isPath = (name) => /^\S+(?:\/|\.test\.ts)$/.test(name);

/** The files and folders below `test/` that are not loaded on this platform. A folder ends with a slash. */
export const leftOutPaths = leftOut.filter(isPath);

export function isPathLeftOut(path) {
  return leftOutPaths.some((start) => path.startsWith(start));
}

/** `fullName`: the titles of the test and of its groups, joined by spaces. */
export function isTestLeftOut(fullName) {
  return leftOut.some((part) => !isPath(part) && fullName.includes(part));
}

export function maySkip(fullName) {
  return isTestLeftOut(fullName) || entries.some(({ name, isLeftOut }) => isLeftOut === undefined && fullName.includes(name));
}
