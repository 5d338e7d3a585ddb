// Prepares the documents of the packaged extension: its page, its changelog, and the manual that opens in the editor.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, posix } from 'node:path';

const page = 'media/extensionPage.md';
const ruleIndex = 'docs/reference/rules.md';
/** Code is matched first, so that it stays as it is. */
const codeOrLink = /^```.*?^```|`[^`\n]*`|(!?)\[([^[\]\n]*)\]\(([^)\s]+)\)/gms;

/**
 * Changes the files of `folder`, which is a copy of the repository.
 * @param {string} folder
 * @param {string | undefined} baseUrl - where the files of the repository are published, if they are
 */
export function prepareDocuments(folder, baseUrl) {
  if (baseUrl !== undefined && URL.parse(baseUrl)?.protocol !== 'https:') throw new Error(`--base-url ${baseUrl}: expected an https URL.`);
  /** @type {(path: string) => string | null} */
  const published = (path) => (baseUrl === undefined ? null : `${baseUrl.replace(/\/$/, '')}/${path}`);
  /** @type {(from: string, to: string, locate: (path: string) => string | null) => void} */
  const write = (from, to, locate) => writeFileSync(join(folder, to), rewriteLinks(readFileSync(join(folder, from), 'utf8'), from, locate));
  /** @type {(path: string) => boolean} */
  const isPackaged = (path) => /^docs\/.*\.(md|webp)$/.test(path);
  const names = readdirSync(join(folder, 'docs'), { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
  const manual = names.map((name) => `docs/${name.replaceAll('\\', '/')}`);
  for (const from of manual) write(from, from, (path) => (isPackaged(path) ? posix.relative(posix.dirname(from), path) : published(path)));
  linkRulePages(join(folder, ruleIndex));
  // VS Code shows these two without access to the files of the extension.
  write(page, 'README.md', published);
  write('CHANGELOG.md', 'CHANGELOG.md', published);
}

/**
 * The pages of the rules exist only after a build, so only the packaged index links to them.
 * @param {string} file
 */
function linkRulePages(file) {
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll(/^\| `([a-z-]+)` \|/gm, '| [`$1`](../../dist/rules/$1.md) |'));
}

/**
 * Replaces each relative link. If `locate` returns null, a link becomes its text and a picture is removed.
 * @param {string} text
 * @param {string} file - the path of the text in the repository
 * @param {(path: string) => string | null} locate - gets a path in the repository
 * @returns {string}
 */
function rewriteLinks(text, file, locate) {
  return text.replaceAll(codeOrLink, (match, mark, label, target) => {
    if (target === undefined || /^(#|[a-z]+:)/.test(target)) return match;
    const [path, anchor] = target.split('#');
    const address = locate(posix.join(posix.dirname(file), path));
    if (address === null) return mark === '' ? label : '';
    return `${mark}[${label}](${address}${anchor === undefined ? '' : `#${anchor}`})`;
  });
}
