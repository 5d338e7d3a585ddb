// A release is tested on the newest version of each line of Node.js.

import { expect, it } from 'vitest';
import { newestOf } from '../../scripts/installing/newestNodes.mjs';

it('the newest release of a line is found by its numbers, and is no prerelease', () => {
  expect(newestOf(['26.15.1', '26.9.0', '26.16.0-rc.1', '260.0.0', '27.0.0', '26.15.0'], 26)).toBe('26.15.1');
  expect(() => newestOf(['24.0.0'], 26)).toThrow('no release of Node.js 26');
});
