// Lays out the programs of test/packages/projects as their authors have them: their own code is outside of node_modules, and so is instrumented.

import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '../reference.ts';

const ownPackages = [
  'node-red',
  ...['editor-api', 'nodes', 'registry', 'runtime', 'util'].map((name) => `@node-red/${name}`),
  '@11ty/eleventy',
  'fastify',
];
export const pageCount = 1000;

/** Installs the packages of a folder in test/packages, and returns its path. */
export function ensureTools(name: string): string {
  return execFileSync(process.execPath, [join(root, 'scripts/installing/ensureTools.mjs'), name], { encoding: 'utf8' });
}

/** Returns the folder in which the programs run. It links to the copies, as a workspace of npm does. Its parent has their dependencies. */
export function createWorkspace(folder: string): string {
  const installed = join(ensureTools('projects'), 'node_modules');
  const workspace = join(folder, 'workspace');
  symlinkSync(installed, join(folder, 'node_modules'));
  for (const name of ownPackages) {
    const [copy, link] = [join(workspace, 'packages', name), join(workspace, 'node_modules', name)];
    cpSync(join(installed, name), copy, { recursive: true });
    mkdirSync(dirname(link), { recursive: true });
    symlinkSync(copy, link);
  }
  cpSync(join(import.meta.dirname, '../workloads/projects/server.cjs'), join(workspace, 'server.cjs'));
  writeFileSync(join(workspace, 'package.json'), '{ "private": true }');
  writeSite(join(workspace, 'site'));
  return workspace;
}

const layout = `<!doctype html><title>{{ title }}</title>
<nav>{% for post in collections[topic] %}<a href="{{ post.url }}">{{ post.data.title }}</a>{% endfor %}</nav>
<main>{{ content | safe }}</main>`;

const section = `## About {{ title }}

A paragraph with *emphasis*, \`code\` and a [link](/{{ topic | slugify }}/). ${'It goes on for a while. '.repeat(10)}

{% for step in (1..3) %}
- Step {{ step }} of {{ title | upcase }}
{% endfor %}
`;

/** Writes a blog: pages in Markdown and Liquid, with a layout in Nunjucks that lists related pages. */
function writeSite(site: string): void {
  mkdirSync(join(site, '_includes'), { recursive: true });
  writeFileSync(join(site, '_includes/post.njk'), layout);
  for (let page = 0; page < pageCount; page++) {
    const data = `layout: post.njk\ntitle: Post ${page}\ndate: 2025-01-01\ntopic: topic${page % 50}\ntags: topic${page % 50}`;
    writeFileSync(join(site, `post${page}.md`), `---\n${data}\n---\n${section.repeat(4)}`);
  }
}
