// Packs the templates into dist/, from where projects are created: their list, their text files, and their pictures.

import { copyFileSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join, relative, sep } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib';

const labs = ['threads', 'messages', 'agreement', 'cloud'];
/** In the order in which they are offered. */
const templates = ['rpc', 'actors', 'raft', 'fetch', ...labs];

const root = 'src/templates';
const excluded = /(^|\/)node_modules\/|^template\.json$/;
const binary = /\.(png|jpg|webp)$/;

/** Quality 11 takes more than twice as long and saves 2%. Quality 9 is 8% larger, and the package is close to its maximum size. */
const quality = 10;

function readFile(path, source) {
  if (binary.test(path)) return { path, source };
  return { path: path.replace(/^gitignore$/, '.gitignore'), content: readFileSync(source, 'utf8') };
}

/** A picture is compressed already, so it stays a file. The walkthrough of the labs shows the same one. */
function storePicture(id, { path, source }) {
  const stored = labs.includes(id) && path === 'timeline.webp' ? `lab-${id}.webp` : `template-${id}-${path.replaceAll('/', '-')}`;
  copyFileSync(source, join('dist', stored));
  return { path, stored };
}

function readShared(path, source) {
  if (!statSync(source).isDirectory()) return [readFile(path, source)];
  return readdirSync(source).map((name) => readFile(`${path}/${name}`, join(source, name)));
}

/** Relative paths with `/`. */
function listFiles(folder) {
  const files = readdirSync(folder, { withFileTypes: true, recursive: true }).filter((entry) => entry.isFile());
  return files.map(({ parentPath, name }) => relative(folder, join(parentPath, name)).replaceAll(sep, '/'));
}

function packTemplate(id) {
  const folder = join(root, id);
  const { shared = {}, ...template } = JSON.parse(readFileSync(join(folder, 'template.json'), 'utf8'));
  const own = listFiles(folder)
    .filter((path) => !excluded.test(path))
    .sort()
    .map((path) => readFile(path, join(folder, path)));
  const copied = Object.entries(shared).flatMap(([path, name]) => readShared(path, join(root, 'shared', name)));
  return { id, ...template, files: [...own, ...copied].map((file) => ('source' in file ? storePicture(id, file) : file)) };
}

/** Compressing takes seconds, so the result of the last build is used again if it has the same text. @type {(text: string) => Buffer} */
function compress(text) {
  const file = `build/templateFiles-${quality}.br`;
  try {
    const previous = readFileSync(file);
    if (brotliDecompressSync(previous).toString() === text) return previous;
  } catch {
    // There was no earlier build, or it was interrupted.
  }
  const compressed = brotliCompressSync(text, { params: { [constants.BROTLI_PARAM_QUALITY]: quality } });
  writeFileSync(file, compressed);
  return compressed;
}

export function packTemplates() {
  const packed = templates.map(packTemplate);
  writeFileSync('dist/templates.json', JSON.stringify(packed.map(({ files, ...description }) => description)));
  // Unlike the ZIP format of the package, Brotli finds what the templates have in common.
  writeFileSync('dist/templateFiles.br', compress(JSON.stringify(packed.map(({ files }) => files))));
}
