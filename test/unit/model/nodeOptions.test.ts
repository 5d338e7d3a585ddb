// Adding the preload script to NODE_OPTIONS and removing it again.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withoutPreload, withPreload } from '../../../src/model/contract/nodeOptions.ts';

const word = fc.stringMatching(/^--[a-z]{1,8}(=[a-z0-9"\\ ]{1,5}[a-z])?$/);
const path = fc.stringMatching(/^\/[a-z "\\$]{0,12}[a-z]\.cjs$/);

describe('withPreload and withoutPreload', () => {
  it('property: restore the original options', async () => {
    await fc.assert(
      fc.property(fc.array(word, { minLength: 1 }), path, (words, preload) => {
        const options = words.join(' ');
        expect(withoutPreload(withPreload(options, preload), preload)).toBe(options);
      }),
    );
  });

  it('remove a preload that has options of a shell before and after it', () => {
    const options = withPreload('--b', '/p q.cjs');
    expect(withoutPreload(`--a ${options} --c`, '/p q.cjs')).toBe('--a --b --c');
    expect(withoutPreload('--a --require /p.cjs --c', '/p.cjs')).toBe('--a --c');
  });

  it.each(['/ms-vscode.js-debug/src/bootloader.js', '"/VS Code/ms-vscode.js-debug/bootloader.js"'])(
    'keep %s before the preload',
    (script) => {
      expect(withPreload(` --require ${script} -r a`, '/p.cjs')).toBe(` --require ${script} --require="/p.cjs" -r a`);
    },
  );

  it('return undefined for options without the preload', () => {
    expect(withoutPreload('--require=/other.cjs', '/p.cjs')).toBeUndefined();
  });

  it('handle options that consist only of the preload', () => {
    expect(withPreload(undefined, '/p.cjs')).toBe('--require="/p.cjs"');
    expect(withoutPreload('--require="/p.cjs"', '/p.cjs')).toBe('');
  });
});
