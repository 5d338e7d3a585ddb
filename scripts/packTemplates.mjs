// Packs the templates into one data file, dist/templates.json, from which projects are created.

import { copyFileSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

const labs = ['threads', 'messages', 'agreement', 'cloud'];
/** In the order in which they are offered. */
const templates = ['rpc', 'actors', 'raft', 'fetch', ...labs];

const root = 'src/templates';
const excluded = /(^|\/)node_modules\/|^template\.json$/;
const binary = /\.(png|jpg|webp)$/;

function readFile(path, source) {
  const content = readFileSync(source, binary.test(path) ? 'base64' : 'utf8');
  return { path: path.replace(/^gitignore$/, '.gitignore'), content, binary: binary.test(path) };
}

function readShared(path, source) {
  if (!statSync(source).isDirectory()) return [readFile(path, source)];
  return readdirSync(source).map((name) => readFile(`${path}/${name}`, join(source, name)));
}

/** Relative paths with `/`. The first releases of Node.js 20 can't list folders recursively. */
function listFiles(folder) {
  return readdirSync(folder, { withFileTypes: true }).flatMap((entry) => {
    if (entry.isDirectory()) return listFiles(join(folder, entry.name)).map((path) => `${entry.name}/${path}`);
    return entry.isFile() ? [entry.name] : [];
  });
}

function packTemplate(id) {
  const folder = join(root, id);
  const { shared = {}, ...template } = JSON.parse(readFileSync(join(folder, 'template.json'), 'utf8'));
  const own = listFiles(folder)
    .filter((path) => !excluded.test(path))
    .sort()
    .map((path) => readFile(path, join(folder, path)));
  const copied = Object.entries(shared).flatMap(([path, name]) => readShared(path, join(root, 'shared', name)));
  return { id, ...template, files: [...own, ...copied] };
}

export function packTemplates() {
  writeFileSync('dist/templates.json', JSON.stringify(templates.map(packTemplate)));
  // For the walkthrough.
  for (const id of labs) copyFileSync(join(root, id, 'timeline.webp'), `dist/lab-${id}.webp`);
}
