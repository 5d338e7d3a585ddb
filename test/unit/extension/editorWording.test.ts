// No text that can reach the editor names an option of the command line.

import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from '@babel/parser';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { explainRefusal } from '../../../src/explore/cluster/unusedKinds.ts';
import { editorWording } from '../../../src/text/editorWording.ts';
import { setLocale, t } from '../../../src/text/translate.ts';

const root = join(import.meta.dirname, '../../..');
/** The code that runs in the editor, and the code of the command line whose errors and reports the editor shows. */
const folders = [
  ...['analysis', 'explore', 'extension', 'interchange', 'layout', 'model', 'protocol', 'replay', 'report', 'text', 'viewmodel'],
  ...['cli/explore', 'host/explore'],
].map((name) => `src/${name}`);
const errorFiles = ['src/cli/exitCodes.ts'];
const option = /(?:^|[\s(`])--[a-z]/;

/** Why the editor may have these. An entry is a file, or a part of a text. */
const exceptions = {
  'only the command line prints them': [
    ...[
      'src/cli/explore/replayHelp.ts',
      'Usage: trace-concurrency explore',
      'src/cli/explore/explorationText.ts',
      'src/report/valueTexts.ts',
    ],
    ...['{} --finding 1'],
    ...['with --node PATH', 'with --keep', 'with --no-timeline', 'name the class with --instances', '{} --help'],
    ...['Level watch omits', 'Only part of the run has full detail', 'record it with --include PATH'],
  ],
  'the editor never passes that option, or no such value': ['--fail-on', '--duration:', '--with-clocks:', '--reset:', '--allow: expected'],
  'the line of the report has an editorText': [
    'add --allow HOST',
    'add --allow NAME',
    'use --reset COMMAND',
    'If it hangs, ',
    'use --in-place.',
    'Choose another folder with --out',
    'Add one, such as --expect',
  ],
  'only an exported page shows them, where the editor has a button': [
    ...['Use run --variables', '--include node_modules/', '--variables-in {}'],
    ...['With --message-fields', 'With --node-state'],
  ],
  'they are options of Node.js or of a package manager': ['node --test', '{} --run', '--require ', '--max-old-space-size'],
  'the user or an agent writes that option': ['src/extension/debug/launchOptions.ts', 'src/protocol/agentTools.ts'],
};

/** The texts of a file with several words. `{}` stands for a value. The `help` of a rule is its page of the manual, and a `terminal` sentence has an `editor` beside it. */
function textsIn(file: string): readonly string[] {
  const source = readFileSync(join(root, file), 'utf8');
  const texts: string[] = [];
  const visit = (node): void => {
    if (typeof node !== 'object' || node === null || ['help', 'terminal'].includes(node.key?.name)) return;
    if (node.type === 'StringLiteral') texts.push(node.value);
    if (node.type === 'TemplateLiteral') texts.push(node.quasis.map(({ value }) => value.cooked).join('{}'));
    Object.values(node).forEach(visit);
  };
  if (source.includes('--')) visit(parse(source, { sourceType: 'module', plugins: ['typescript'] }).program);
  return texts.filter((text) => text.includes(' ') && option.test(text) && !text.includes('var(--'));
}

const files = globSync([...[...folders, 'webview'].map((folder) => `${folder}/**/*.ts`), ...errorFiles], { cwd: root }).map((file) =>
  file.replaceAll('\\', '/'),
);
const withOptions = files
  .filter((file) => file !== 'src/text/editorWording.ts')
  .flatMap((file) => textsIn(file).map((text) => ({ file, text })));
const isAbout = ({ file, text }: (typeof withOptions)[number], entry: string): boolean => file === entry || text.includes(entry);

beforeAll(() => setLocale({}, 'en', editorWording));
afterAll(() => setLocale({}, 'en'));

it('has a sentence for each text that names an option, unless the editor never shows it', () => {
  const shown = withOptions.filter(
    (each) =>
      !Object.values(exceptions)
        .flat()
        .some((entry) => isAbout(each, entry)),
  );
  expect(shown.length).toBeGreaterThanOrEqual(Object.keys(editorWording).length);
  expect(shown.filter(({ text }) => option.test(t(text)))).toEqual([]);
});

it('makes the sentences of the editor where a text is put together', () => {
  expect(explainRefusal(['partition'], { nodes: [], events: new Map() })).toMatch(/^partition\. Leave the choice of faults empty/);
});

it('has no row and no exception for a text that is gone', () => {
  const entries = [...Object.keys(editorWording), ...Object.values(exceptions).flat()];
  expect(entries.filter((entry) => !withOptions.some((each) => isAbout(each, entry)))).toEqual([]);
});

it('names no option in a command, a setting or the walkthrough, except in the example of a launch configuration', () => {
  const texts = Object.entries<string>(JSON.parse(readFileSync(join(root, 'package.nls.json'), 'utf8')));
  expect(texts.filter(([, text]) => /--[a-z]/.test(text)).map(([name]) => name)).toEqual(['debug.attribute']);
});
