// Collects the licenses of the packages in the bundles, which must be shipped with their code.

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/** @param {string} folder @returns {string} */
function licenseOf(folder) {
  const files = readdirSync(folder).filter((name) => /^(?:licen[cs]e|notice|copyrightnotice|thirdpartynotice)/i.test(name));
  const texts = files.map((name) => readFileSync(join(folder, name), 'utf8').replaceAll('\r\n', '\n').trim());
  return texts.join('\n\n') || `License: ${JSON.parse(readFileSync(join(folder, 'package.json'), 'utf8')).license}`;
}

/**
 * The packages that a dependency has bundled into this file. Bundlers name them in comments, as in `//#region ../node_modules/ajv/index.js`.
 * Their notices come from our own copies, so the build fails for one that is not installed.
 * @param {string} file @returns {string[]}
 */
function bundledIn(file) {
  const comments = readFileSync(file, 'utf8').matchAll(/^\/\/(?:#region)? \S*(node_modules\/(?:@[^/]+\/)?[^/]+)\/\S+$/gm);
  return Array.from(comments, ([, folder]) => folder);
}

/** Code that a dependency has copied from elsewhere starts with its own notice. @param {string} file @returns {string | undefined} */
function noticeIn(file) {
  const comment = /^\/\*.*?\*\//s.exec(readFileSync(file, 'utf8'))?.[0];
  return comment?.includes('Copyright') ? comment.replaceAll('\r\n', '\n') : undefined;
}

/** @param {string} file @returns {string | undefined} */
function packageOf(file) {
  return /^[^:]*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(file)?.[0];
}

/** @param {string} metaFolder - has the metafiles of esbuild @param {string} outfile @returns {void} */
export function writeLicenses(metaFolder, outfile) {
  const inputs = readdirSync(metaFolder).flatMap((name) => Object.keys(JSON.parse(readFileSync(join(metaFolder, name), 'utf8')).inputs));
  const files = [...new Set(inputs)].filter((file) => packageOf(file) !== undefined && existsSync(file)).sort();
  const folders = new Set([...files.map(packageOf), ...files.flatMap(bundledIn)]);
  /** @type {Map<string, string[]>} */
  const byText = new Map();
  /** @type {(text: string | undefined, folder: string) => void} */
  const add = (text, folder) => {
    if (text !== undefined) byText.set(text, [...(byText.get(text) ?? []), folder]);
  };
  for (const folder of [...folders].sort()) add(licenseOf(folder), folder);
  for (const file of files) add(noticeIn(file), packageOf(file));
  const parts = [...byText].map(([text, packages]) => {
    const names = new Set(packages.map((folder) => folder.split('node_modules/').at(-1)));
    return `${'='.repeat(80)}\n${[...names].join('\n')}\n\n${text}\n`;
  });
  writeFileSync(outfile, ['The bundles in this folder contain code of the following packages.\n', ...parts].join('\n'));
}
