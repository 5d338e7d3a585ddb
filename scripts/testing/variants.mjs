// A variant is a test that stands in a file of the first tier, but runs in the second, because it is slow. Its title has a mark:
//
//     it('also in a worker @variant', …)          runs in the second tier
//     it.each(cases)('reads %s @variant %#', …)   runs its first case, number 0, in the first tier, and the others in the second

import { globSync, readFileSync } from 'node:fs';
import { isPathLeftOut } from './skips.mjs';

const mark = '@variant(?! 0)';

/** Patterns for the full names of tests. */
export const onlyVariants = new RegExp(mark);
export const withoutVariants = new RegExp(`^(?![^]*${mark})`);

/** Returns paths below test/. @type {(suite: string) => string[]} */
export function filesWithVariants(suite) {
  return globSync(`${suite}/**/*.test.ts`, { cwd: 'test' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => !isPathLeftOut(path) && onlyVariants.test(readFileSync(`test/${path}`, 'utf8')));
}
