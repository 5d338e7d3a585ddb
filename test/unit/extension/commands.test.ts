// The commands in package.json: how many the palette shows, and what they are called.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';

interface MenuItem {
  readonly command: string;
  readonly when?: string;
}

interface Contributions {
  readonly commands: readonly { readonly command: string; readonly title: string; readonly enablement?: string }[];
  readonly menus: Readonly<Record<string, readonly MenuItem[]>>;
}

/** Context keys, without the prefix of the extension. */
type Context = Readonly<Record<string, string | number | boolean>>;
type Texts = Readonly<Record<string, string>>;

const root = join(import.meta.dirname, '../../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const { commands, menus }: Contributions = JSON.parse(read('package.json').replaceAll('traceConcurrency.', '')).contributes;

/** Evaluates a `when` clause without parentheses. */
function holds(clause: string | undefined, context: Context): boolean {
  const isTrue = (term: string): boolean => {
    const [, not, key, operator, operand] = /^(!?)(\w+)(?: (==|=~|>) (\S+))?$/.exec(term) ?? expect.unreachable(`unknown term: ${term}`);
    if (operator === '==') return String(context[key]) === operand;
    if (operator === '=~') return new RegExp(operand.slice(1, -1)).test(String(context[key] ?? ''));
    if (operator === '>') return Number(context[key]) > Number(operand);
    return not === '' ? Boolean(context[key]) : !context[key];
  };
  return clause === undefined || clause.split(' || ').some((terms) => terms.split(' && ').every(isTrue));
}

const paletteClauseOf = (id: string): string | undefined => menus.commandPalette.find(({ command }) => command === id)?.when;

const folder = { isWorkspaceTrusted: true, workspaceFolderCount: 1 };
const file = { ...folder, editorIsOpen: true, resourceScheme: 'file', resourceExtname: '.ts', resourceFilename: 'bank.test.ts' };
const results = { timelineOpen: true, findings: true, hasComparison: true, hasResult: true };

it.for([
  ['before the extension is active', 20, file],
  ['in a timeline', 20, { ...folder, ...results, activeCustomEditorId: 'timeline' }],
  ['in a test file, with all results open', 22, { ...file, ...results }],
  ['while a test file runs', 23, { ...file, timelineOpen: true, recording: true, canPause: true }],
] as const)('%s, the palette has at most %i commands, with different names', ([, most, context]) => {
  const shown = commands.filter(({ command, enablement }) => holds(enablement, context) && holds(paletteClauseOf(command), context));
  expect(shown.length).toBeGreaterThan(10);
  expect(shown.length).toBeLessThanOrEqual(most);
  expect(new Set(shown.map(({ title }) => title)).size).toBe(shown.length);
});

it.each(['en', 'es', 'pt-br'])(
  'in the language %s, a button of the walkthrough or the Runs view has the title of its command',
  (language) => {
    const texts: Texts = JSON.parse(read(language === 'en' ? 'package.nls.json' : `package.nls.${language}.json`));
    const buttons = Object.values(texts).flatMap((text) => [...text.matchAll(/^\[(.+)\]\(command:traceConcurrency\.(\w+)\)$/gm)]);
    const titled = buttons.filter(([, , id]) => `command.${id}` in texts);
    expect(titled.length).toBeGreaterThan(5);
    expect(titled.map(([, label]) => label)).toEqual(titled.map(([, , id]) => texts[`command.${id}`]));
  },
);
