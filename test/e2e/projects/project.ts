// Writes small projects, and reads the findings of their traces.

import { mkdirSync, mkdtempSync, readdirSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { onTestFinished } from 'vitest';
import { createCheckReport } from '../../../src/cli/check/checkReport.ts';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { makeFolder, root } from '../support/runs.ts';

export const tsx = join(root, 'node_modules/tsx/dist/cli.mjs');

/** Contents by path. Objects are written as JSON. */
export type Files = Readonly<Record<string, string | object>>;

/** The end of a program. Its call of `stuck` never settles, at the line with the comment. */
export const hang = `
async function stuck(ms: number): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
  console.log(/\\w+\\.[cm]?tsx?:\\d+/.exec(new Error().stack!)?.[0]);
  await new Promise(() => {}); // HERE
}
stuck(1);
`;

/** `tools`: a node_modules folder. It is linked into the parent folder, so that a project can have one of its own. */
export function writeProject(files: Files, tools?: string): string {
  // Wine has no junctions, so there the parent is beside the packages.
  const isBeside = tools !== undefined && process.env.WINEPREFIX !== undefined;
  const parent = isBeside ? mkdtempSync(join(dirname(tools), 'test-')) : realpathSync(makeFolder());
  onTestFinished(() => rmSync(parent, { recursive: true, force: true }));
  if (tools !== undefined && !isBeside) symlinkSync(tools, join(parent, 'node_modules'), 'junction');
  return writeFiles(join(parent, 'project'), files);
}

export function writeFiles(folder: string, files: Files): string {
  for (const [name, content] of Object.entries(files)) {
    const path = join(folder, name);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, typeof content === 'string' ? content : JSON.stringify(content));
  }
  return folder;
}

/** `file:line` of the comment `// HERE`. */
export function markedLine(files: Files, mark = '// HERE'): string {
  const [name, text] = Object.entries(files).find(([, content]) => String(content).includes(mark))!;
  return `${basename(name)}:${String(text).split(mark)[0].split('\n').length}`;
}

/** On a busy machine, any program can have these. */
const timingRules = ['event-loop-blocked', 'slow-await'];

export function check(path: string) {
  const { trace, damage } = loadTrace(path);
  const { findings, missing } = createCheckReport(trace, damage);
  const certain = findings.filter(({ rule }) => !timingRules.includes(rule));
  return {
    findings: certain.map(({ rule, place }) => `${rule} ${place && `${basename(place.file)}:${place.line}`}`),
    messages: certain.map(({ message }) => message),
    missing,
    names: trace.lanes.map(({ name }) => name),
  };
}

export function tracesIn(folder: string): string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith('.ctrace'))
    .map((name) => join(folder, name));
}
