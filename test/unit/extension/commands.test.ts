// The commands in package.json: how many the palette shows, where the others are, and what they are called.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';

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
const sources = readdirSync(join(root, 'src/extension'), { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.ts'))
  .map((name) => read(`src/extension/${name}`))
  .join('\n');
/** The buttons of the pages that show the result of a search. */
const buttons = Array.from(sources.matchAll(/\bbutton\('(\w+)', t\('([^']+)'/g), ([, command, label]) => ({ command, label }));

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
const results = { timelineOpen: true, findings: true, hasComparison: true, exploration: 'failure' };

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

it('each command that the palette hides is in a menu or on a button', () => {
  const items = Object.values(menus).flatMap((menu) => menu.filter(({ when }) => when !== 'false'));
  const offered = new Set([...items, ...buttons].map(({ command }) => command));
  const others = commands.map(({ command }) => command).filter((id) => paletteClauseOf(id) === 'false' && !offered.has(id));
  // A button of the walkthrough, the link of a problem and three buttons of the timeline, which the tests in the editor click.
  const ofButtons = ['runWithVariables', 'showFinding', 'runSmallSample', 'stopRunOfTrace', 'runAgainFromTrace'];
  // Record More… and Find a Failure offer what these do. Their ids remain for the keys and tasks of users.
  const released = ['breakCluster', 'lookCloser', 'lookDeeper', 'makeTestFail', 'makeFileFail'];
  expect(others.sort()).toEqual([...ofButtons, ...released].sort());
});

describe.each(['en', 'es', 'pt-br'])('in the language %s', (language) => {
  const texts: Texts = JSON.parse(read(language === 'en' ? 'package.nls.json' : `package.nls.${language}.json`));
  const translations: Texts = language === 'en' ? {} : JSON.parse(read(`l10n/bundle.l10n.${language}.json`));
  const welcomeButtons = Object.values(texts).flatMap((text) => [...text.matchAll(/^\[(.+)\]\(command:traceConcurrency\.(\w+)\)$/gm)]);
  const labels = [
    ...commands.map(({ command, title }) => ({ command, label: texts[title.slice(1, -1)] })),
    ...buttons.map(({ command, label }) => ({ command, label: translations[label] ?? label })),
    ...welcomeButtons.map(([, label, command]) => ({ command, label })),
  ];

  it('an action has one name in menus, on buttons and in the walkthrough', () => {
    const actions = [
      ...commands.map(({ command }) => [command]),
      ['replaySchedule', 'replayFailure', 'replaySimulatedRun'],
      ['exploreAgain', 'breakClusterAgain'],
      ['runAgain', 'runAgainFromTrace'],
      ['stop', 'stopRunOfTrace'],
      ['showFinding', 'showDifference'],
    ];
    const names = actions.map((ids) => new Set(labels.filter(({ command }) => ids.includes(command)).map(({ label }) => label)));
    expect(names.filter(({ size }) => size !== 1)).toEqual([]);
  });
});
