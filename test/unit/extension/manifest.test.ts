// The conditions and keys in package.json.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

const text = readFileSync(join(import.meta.dirname, '../../../package.json'), 'utf8');
const { keybindings } = (JSON.parse(text) as { contributes: { keybindings: readonly { readonly key: string }[] } }).contributes;

describe('package.json', () => {
  it('accepts remote files wherever it accepts local ones', () => {
    expect(new Set(text.match(/resourceScheme \S+ [^\s"]+/g))).toEqual(new Set(['resourceScheme =~ /^(file|vscode-remote)$/']));
  });

  it.for([
    ['exportTrace', 'activeCustomEditorId'],
    ['showTimeline', '!traceConcurrency.noTrace'],
    ['showFindings', '!traceConcurrency.noTrace'],
    ['compareTraces', '!traceConcurrency.noTrace'],
    ['restart', 'traceConcurrency.recording'],
    ['runAgainWith', 'traceConcurrency.timelineOpen'],
    ['runApp', 'traceConcurrency.fileIsInApp'],
    ['runTestAtCursor', '!traceConcurrency.fileLacksTests'],
  ] as const)('offers %s in the palette only with %s', ([id, condition]) => {
    const palette: readonly { readonly command: string; readonly when: string }[] = JSON.parse(text).contributes.menus.commandPalette;
    expect(palette.find(({ command }) => command === `traceConcurrency.${id}`)?.when).toContain(condition);
  });

  it('has no key with Ctrl and Alt, which types a character on Windows', () => {
    expect(keybindings.filter(({ key }) => /ctrl\S*alt/.test(key))).toEqual([]);
  });
});
