// The manual in docs/: its generated pages, which `npm run docs` updates, its list of pages, the form of its guides,
// and the links that lead to it.

import { existsSync, globSync, readdirSync, readFileSync } from 'node:fs';
import { join, posix } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, it } from 'vitest';
import { overview } from '../../src/cli/help.ts';
import type { Subcommand } from '../../src/cli/subcommand.ts';

const root = join(import.meta.dirname, '../..');
const read = (path: string): string => readFileSync(join(root, path), 'utf8');
const pagesIn = (...folders: readonly string[]): readonly string[] =>
  folders.flatMap((folder) =>
    readdirSync(join(root, 'docs', folder))
      .filter((name) => name.endsWith('.md'))
      .map((name) => `${folder}/${name}`),
  );

/** What a reader reads from start to end. */
const pages = pagesIn('start', 'tutorials', 'guides', 'trust', 'reference');
const notice = (source: string): string => `<!-- Generated from ${source} by "npm run docs". -->`;

/** By the name of its export: `runSubcommand` is `run`. */
async function loadSubcommands(): Promise<ReadonlyMap<string, Subcommand>> {
  const folder = join(root, 'src/cli/subcommands');
  const modules = await Promise.all(readdirSync(folder).map((name) => import(pathToFileURL(join(folder, name)).href)));
  const exported = modules.flatMap((module: Record<string, Subcommand>) => Object.entries(module));
  return new Map(exported.flatMap(([name, value]) => (name.endsWith('Subcommand') ? [[name.replace('Subcommand', ''), value]] : [])));
}

it('the page of the commands has the help of each', async () => {
  const subcommands = await loadSubcommands();
  const [, list = '', rest = ''] = /^(Record a program\n.*?)\n\n(Options\n.*)/ms.exec(overview) ?? [];
  const listed = Array.from(list.matchAll(/^ {2}(\w+) /gm), ([, name = '']) => name);
  expect(listed.toSorted()).toEqual([...subcommands.keys()].sort());
  const groups = list.split('\n\n').map((group) => {
    const links = Array.from(group.matchAll(/^ {2}(\w+)/gm), ([, name]) => `[\`${name}\`](#${name})`);
    return `- ${group.split('\n')[0]}: ${links.join(', ')}\n`;
  });
  // The page has only once what several commands say in the same words: the definitions of TRACE and RUN, and the list of tools.
  const definition = /^(?:TRACE|RUN) is .*\n.*\n/gm;
  const tools = /^Tools and their parameters.*/ms.exec(subcommands.get('mcp')?.help ?? '')?.[0] ?? expect.unreachable('mcp lists no tools');
  const helpOf = (name: string): string =>
    (subcommands.get(name)?.help ?? '').replace(tools, name === 'mcp' ? tools : 'The tools and options are those of "mcp".\n');
  const definitions = new Set(listed.flatMap((name) => helpOf(name).match(definition) ?? []));
  const ownHelpOf = (name: string): string => `${helpOf(name).replaceAll(definition, '').replaceAll('\n\n\n', '\n\n').trimEnd()}\n`;
  const modesOf = (name: string): string =>
    Object.entries(subcommands.get(name)?.modes ?? {})
      .map(([flag, { help }]) => `\n### ${name} --${flag}\n\n\`\`\`text\n${help}\`\`\`\n`)
      .join('');
  const page = `${notice('the help texts in src/cli')}

# Commands and options

\`trace-concurrency COMMAND --help\` prints the same texts.

${groups.join('')}
## For all commands

\`\`\`text
${[...definitions].join('\n')}
${rest}\`\`\`
${listed.map((name) => `\n## ${name}\n\n\`\`\`text\n${ownHelpOf(name)}\`\`\`\n${modesOf(name)}`).join('')}`;
  await expect(page).toMatchFileSnapshot(join(root, 'docs/reference/commands.md'));
});

interface Setting {
  readonly default: unknown;
  readonly description?: string;
  readonly markdownDescription?: string;
  readonly enum?: readonly string[];
  readonly enumDescriptions?: readonly string[];
  readonly markdownEnumDescriptions?: readonly string[];
}

it('the page of the settings has each with its default and its values', async () => {
  const texts = JSON.parse(read('package.nls.json')) as Record<string, string>;
  const textOf = (key = ''): string => texts[key.slice(1, -1)] ?? expect.unreachable(`package.nls.json lacks ${key}`);
  const groups = JSON.parse(read('package.json')).contributes.configuration as { title: string; properties: Record<string, Setting> }[];
  const rowOf = ([name, setting]: [string, Setting]): string => {
    const meanings = setting.markdownEnumDescriptions ?? setting.enumDescriptions;
    const values = (setting.enum ?? []).map((value, at) => `\`${value}\`: ${textOf(meanings?.[at])}`);
    const meaning = [textOf(setting.markdownDescription ?? setting.description), ...values].join('<br>').replaceAll('|', '\\|');
    return `| \`${name}\` | \`${JSON.stringify(setting.default)}\` | ${meaning} |\n`;
  };
  const sectionOf = ({ title, properties }: (typeof groups)[number]): string =>
    `\n## ${textOf(title)}\n\n| setting | default | meaning |\n|---|---|---|\n${Object.entries(properties).map(rowOf).join('')}`;
  const page = `${notice('package.json and package.nls.json')}

# Settings

These are the settings of the [VS Code extension](../guides/editor.md). Choose **Preferences: Open Settings (UI)**, then **Extensions** and **Trace Concurrency**.
${groups.map(sectionOf).join('')}`;
  await expect(page).toMatchFileSnapshot(join(root, 'docs/reference/settings.md'));
});

it('the first page of the manual links to every other one, so each is two clicks from the README', () => {
  expect(read('README.md')).toContain('](docs/README.md)');
  expect(pages.filter((page) => !read('docs/README.md').includes(`](${page})`))).toEqual([]);
});

it.each(pagesIn('guides'))('%s starts with an example and a picture, and ends with its limits', (page) => {
  const [introduction = '', ...sections] = read(`docs/${page}`).split(/^## /m);
  expect(introduction).toMatch(/^```/m);
  expect(introduction).toMatch(/^!\[/m);
  expect(sections.at(-1)).toMatch(/^Limits\n/);
});

it('each page and section that the product or a template names exists', () => {
  const files = globSync(
    [
      '{src,webview}/**/*.{ts,json}',
      'src/templates/*/README*.md',
      'dist/rules/*.md',
      'l10n/*',
      'package*.json',
      '.github/*/*',
      'SECURITY.md',
    ],
    { cwd: root, exclude: ['**/node_modules', 'package-lock.json'] },
  );
  const references = files.flatMap((file) =>
    Array.from(read(file).matchAll(/\b(docs\/[\w/-]+\.md)(?:#([\w-]+))?/g), ([text, path = '', anchor]) => ({ file, text, path, anchor })),
  );
  const broken = references.filter(({ path, anchor }) => !hasSection(path, anchor));
  expect(references.filter(({ anchor }) => anchor !== undefined).length).toBeGreaterThan(20);
  expect(broken.map(({ file, text }) => `${file}: ${text}`)).toEqual([]);
});

/** Without an anchor, only the page must exist. */
function hasSection(path: string, anchor: string | undefined): boolean {
  if (!existsSync(join(root, path))) return false;
  const headings = Array.from(read(path).matchAll(/^#+ (.*)/gm), ([, heading = '']) => heading.toLowerCase());
  return anchor === undefined || headings.some((heading) => heading.replaceAll(/[^\w -]/g, '').replaceAll(' ', '-') === anchor);
}

it('each picture is in the folder of its page, because the preview of VS Code loads none from elsewhere', () => {
  const pictures = pages.flatMap((page) => Array.from(read(`docs/${page}`).matchAll(/!\[[^\]]*\]\(([^)]+)\)/g), ([, path = '']) => path));
  expect(pictures).not.toEqual([]);
  expect(pictures.filter((path) => posix.dirname(path) !== '.')).toEqual([]);
});

it('only the page on compatibility names the commits of releases', () => {
  const commits = Array.from(
    read('docs/reference/compatibility.md').matchAll(/^\| [\d.]+ \| `([\da-f]{7})/gm),
    ([, commit = '']) => commit,
  );
  expect(commits).toEqual(
    expect.arrayContaining(readdirSync(join(root, 'test/fixtures/releases')).flatMap((name) => /^[\da-f]{7}/.exec(name) ?? [])),
  );
  const documents = ['README.md', 'CHANGELOG.md', 'docs/format.md', ...pages.map((page) => `docs/${page}`)];
  expect(documents.filter((path) => commits.some((commit) => read(path).includes(commit)))).toEqual(['docs/reference/compatibility.md']);
});
