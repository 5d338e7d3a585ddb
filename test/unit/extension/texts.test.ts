// Translations: every text exists in every language, with the same placeholders and links.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { exportFormats } from '../../../src/interchange/exportFormats.ts';
import { markTraits } from '../../../src/model/kinds/markKinds.ts';
import { spanTraits } from '../../../src/model/kinds/spanKinds.ts';
import { taskTraits } from '../../../src/model/kinds/taskKinds.ts';
import { transportTraits } from '../../../src/model/kinds/transports.ts';
import { activityOutcomes, laneKinds, outcomes } from '../../../src/model/vocabulary.ts';

const root = join(import.meta.dirname, '../../..');
type Translations = Readonly<Record<string, string>>;
const readTexts = (file: string): Translations => JSON.parse(readFileSync(join(root, file), 'utf8')) as Translations;
const languages = ['es', 'pt-br'];

/** Components with translated texts: the extension uses `vscode.l10n.t`, the others use `t` and related functions. */
const components = [
  'src/analysis',
  'src/explore',
  'src/model/schedule',
  'src/model/trace',
  'src/extension',
  'src/report',
  'src/viewmodel',
  'src/layout',
  'src/interchange',
  'src/text',
  'src/protocol',
  'webview',
];
const text = String.raw`'((?:[^'\\]|\\.)+)'`;
const calls = [
  new RegExp(String.raw`l10n\.t\(\s*${text}`, 'g'),
  new RegExp(String.raw`\b(?:t|translatable|translatableText|translatePhrases)\(\s*${text}`, 'g'),
  new RegExp(String.raw`\btranslateCount\([^']*${text}, ${text}`, 'gs'),
];
/** Names and table columns that are shown to the user. */
const vocabulary = [
  ...Object.values(spanTraits).flatMap(({ group }) => group ?? []),
  ...laneKinds.filter((kind) => kind !== 'taskGroup'),
  ...outcomes,
  ...activityOutcomes,
  ...[markTraits, spanTraits, taskTraits, transportTraits].flatMap((table) => Object.values(table).map(({ label }) => label)),
  ...Object.values(taskTraits).map(({ waits }) => waits),
  ...exportFormats.map(({ description }) => description),
];

/** Every English text in the source. */
function textsOfSource(): readonly string[] {
  const sources = components.flatMap((component) =>
    readdirSync(join(root, component), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => readFileSync(join(root, component, name), 'utf8')),
  );
  const found = sources.flatMap((source) => calls.flatMap((call) => [...source.matchAll(call)].flatMap(([, ...texts]) => texts)));
  return [...new Set([...found.filter((one) => one !== undefined), ...vocabulary])].sort();
}

const placeholdersIn = (translation: string): readonly string[] => (translation.match(/\{\d\}|\]\(command:[^)]+\)/g) ?? []).sort();

describe('translations', () => {
  it('are compared with more than 40 texts that are found in the source', () => {
    expect(textsOfSource().length).toBeGreaterThan(40);
  });

  it.each(languages)('contain exactly the texts of the source in %s', (language) => {
    expect(Object.keys(readTexts(`l10n/bundle.l10n.${language}.json`)).sort()).toEqual(textsOfSource());
  });

  it.each(languages)('contain exactly the texts of the manifest in %s', (language) => {
    expect(Object.keys(readTexts(`package.nls.${language}.json`))).toEqual(Object.keys(readTexts('package.nls.json')));
  });

  it.each(languages)('have the same placeholders and links in %s as in English', (language) => {
    for (const [text, translation] of Object.entries(readTexts(`l10n/bundle.l10n.${language}.json`)))
      expect(placeholdersIn(translation)).toEqual(placeholdersIn(text));
    const english = readTexts('package.nls.json');
    for (const [name, translation] of Object.entries(readTexts(`package.nls.${language}.json`)))
      expect(placeholdersIn(translation)).toEqual(placeholdersIn(english[name]));
  });

  it('contain every text that package.json refers to', () => {
    const named = readFileSync(join(root, 'package.json'), 'utf8').match(/%[\w.]+%/g) ?? [];
    const known = readTexts('package.nls.json');
    expect(named.length).toBeGreaterThan(30);
    expect(named.filter((name) => known[name.slice(1, -1)] === undefined)).toEqual([]);
  });
});
