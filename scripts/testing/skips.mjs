// Reads test/skips.md: the tests that may be skipped, and those that can't run on a platform.

import { readFileSync } from 'node:fs';

/** For each heading, whether its tests are left out on a platform. */
const isLeftOutBy = {
  'Only on Linux': (platform) => platform !== 'linux',
  'Not on Windows': (platform) => platform === 'win32',
  'Not under Wine': (platform) => platform === 'win32' && process.env.WINEPREFIX !== undefined,
};

/** An entry without `isLeftOut` names tests that skip themselves. */
export const entries = readFileSync(new URL('../../test/skips.md', import.meta.url), 'utf8')
  .split(/^## /m)
  .flatMap((section) => {
    const heading = section.split('\n', 1)[0].trim();
    return Array.from(section.matchAll(/^- ((?:`[^`]+`(?:, )?)+): \S/gm)).flatMap(([, names]) =>
      Array.from(names.matchAll(/`([^`]+)`/g), ([, name]) => ({ name, isLeftOut: isLeftOutBy[heading] })),
    );
  });

const leftOutOn = (platform) => entries.filter(({ isLeftOut }) => isLeftOut?.(platform)).map(({ name }) => name);
export const isPath = (name) => /^\S+(?:\/|\.test\.ts)$/.test(name);

/** The files and folders below `test/` that are not loaded on this platform. A folder ends with a slash. */
export const leftOutPaths = leftOutOn(process.platform).filter(isPath);

export function isPathLeftOut(path, platform = process.platform) {
  return leftOutOn(platform).some((start) => isPath(start) && path.startsWith(start));
}

/** `fullName`: the titles of the test and of its groups, joined by spaces. */
export function isTestLeftOut(fullName, platform = process.platform) {
  return leftOutOn(platform).some((part) => !isPath(part) && fullName.includes(part));
}

export function maySkip(fullName, platform = process.platform) {
  return isTestLeftOut(fullName, platform) || entries.some(({ name, isLeftOut }) => isLeftOut === undefined && fullName.includes(name));
}
