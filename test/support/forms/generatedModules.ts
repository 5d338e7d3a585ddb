// Generates a program of many modules, which combine the forms of TypeScript with module systems and compilers, and compares its runs.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { transformSync } from 'esbuild';
import ts from 'typescript6';
import { loadTrace } from '../../../src/host/traces/loadTrace.ts';
import { record } from '../../e2e/support/record.ts';
import { makeFolder, run } from '../../e2e/support/runs.ts';
import { type Random, randomFrom } from '../fuzz/random.ts';
import { writeQuotedForms } from './quotedForms.ts';
import { commonJsForms, forms, surroundings } from './statementForms.ts';

export interface Compiler {
  readonly extension: string;
  /** Set if it accepts only what Node.js can strip. */
  readonly onlyStrips?: true;
  compile(source: string): string;
  /** If only the tracer can run the result: what the untraced program has in its place. The texts of its functions then differ. */
  reference?(source: string): string;
}

const tsc = (module: ts.ModuleKind, target: ts.ScriptTarget) => (source: string) =>
  ts.transpileModule(source, { compilerOptions: { module, target, esModuleInterop: true } }).outputText;
const esbuild = (format: 'cjs' | 'esm', minify: boolean) => (source: string) =>
  transformSync(source, { loader: 'ts', format, minify, platform: 'node', target: 'es2022' }).code;

export const compilers: readonly Compiler[] = [
  { extension: 'mts', onlyStrips: true, compile: (source) => source },
  { extension: 'mts', compile: (source) => source, reference: tsc(ts.ModuleKind.ESNext, ts.ScriptTarget.ES2022) },
  { extension: 'cjs', compile: tsc(ts.ModuleKind.CommonJS, ts.ScriptTarget.ES2022) },
  { extension: 'cjs', compile: tsc(ts.ModuleKind.CommonJS, ts.ScriptTarget.ES2015) },
  { extension: 'cjs', compile: esbuild('cjs', false) },
  { extension: 'mjs', compile: esbuild('esm', true) },
];

const names = ['role', 'queue', 'state', 'name'];

/** The options that add probes. They name the variables and the class of the generated code. */
export const probeOptions: Readonly<Record<string, readonly string[]>> = {
  'no option': [],
  '--node-state': ['--node-state', 'role,queue,name'],
  '--variables': ['--variables'],
  '--instances': ['--instances', 'Member'],
  'all options': ['--node-state', 'role,queue,name', '--variables', '--instances', 'Member'],
};

const main = `const pending = [];
let readCount = 0, showsTexts;
const log = (...values) => console.log(JSON.stringify(values));
const attempt = (work) => { try { work(); } catch (error) { log(error.name, error.message); } };
Object.assign(globalThis, {
  log,
  attempt,
  showsProbe: (text) => /__tc\\$(?!n\\d\\.)/.test(text),
  later: (work) => pending.push(work),
  text: (value) => log(showsTexts ? String(value) : globalThis.showsProbe(String(value))),
  count: (name) => Object.defineProperty(globalThis, name, { get: () => [readCount++] }),
  reads: () => readCount,
});
for (const [file, hasSameTexts] of FILES) {
  showsTexts = hasSameTexts;
  console.log(file);
  const exported = await import('./' + file);
  log(Object.keys(exported));
  for (const value of Object.values(exported)) if (typeof value === 'function') text(value);
  while (pending.length > 0) await pending.shift()();
}
`;

function pick<Item>(items: readonly Item[], random: Random): Item {
  return items[random(items.length)];
}

function twoNames(random: Random): [string, string] {
  const first = pick(names, random);
  return [
    first,
    pick(
      names.filter((name) => name !== first),
      random,
    ),
  ];
}

/** Has each form that the compiler accepts, in a random order and in random surroundings. */
function writeForms({ onlyStrips }: Compiler, random: Random, nextId: () => number): string {
  // A decorator makes the tracer compile the whole file, so only some files get one.
  const isDecorated = random(2) === 0;
  const pieces = forms
    .filter(({ needsCompiler }) => !(onlyStrips && needsCompiler))
    .map(({ write, isOuter }) => {
      let text = write(...twoNames(random), nextId());
      if (isOuter) return !onlyStrips && !text.includes('declare') && random(3) === 0 ? `namespace Around${nextId()} { ${text} }` : text;
      for (let depth = random(3); depth > 0; depth--) text = pick(surroundings, random)(text, pick(names, random));
      return text;
    })
    .filter((text) => isDecorated || !text.includes('@logged'));
  return Array.from({ length: pieces.length }, () => pieces.splice(random(pieces.length), 1)[0]).join('\n');
}

/**
 * Two modules that import each other. The second one runs first, while the constant of the first has no value.
 * They assign each name of `--node-state`, which the random forms may not do.
 */
function writeCycle(first: string, second: string, body: string): [string, string] {
  return [
    `import { early } from './${second}';\nimport type { Absent } from './absent.ts';\nexport * from './${second}';\nexport { early as renamed } from './${second}';
export const late = 'run';\nexport let role = 'follower';\nexport default function win(next: string) { role = next; return early(); }\n${body}\nlog(win('leader'), typeof Absent);`,
    `import { late } from './${first}';\nlet hooks: any;\nexport function early() { return hooks?.[late].run(); }\nexport const queue = [early()];
let name = 'first';
name = 'second';
log(name);`,
  ];
}

export interface GeneratedProgram {
  readonly plain: string;
  readonly traced: string;
}

/** Writes the program into two folders. Each round has a cycle for each compiler, and each form of CommonJS. */
export function generateProgram(seed: number, rounds: number, chosen: readonly Compiler[] = compilers): GeneratedProgram {
  const random = randomFrom(seed);
  const parent = makeFolder();
  const folders = { plain: join(parent, 'plain'), traced: join(parent, 'traced') };
  for (const folder of Object.values(folders)) mkdirSync(folder);
  const write = (name: string, traced: string, plain = traced): void => {
    writeFileSync(join(folders.traced, name), traced);
    writeFileSync(join(folders.plain, name), plain);
  };
  const files: [name: string, hasSameTexts: boolean][] = [];
  let id = 0;
  write('other.cjs', 'exports.fromOther = 1;');
  for (let round = 0; round < rounds; round++) {
    for (const compiler of chosen) {
      const pair = [`first${++id}.${compiler.extension}`, `second${id}.${compiler.extension}`] as const;
      const sources = writeCycle(
        ...pair,
        writeForms(compiler, random, () => ++id),
      );
      for (const [at, source] of sources.entries()) write(pair[at], compiler.compile(source), compiler.reference?.(source));
      files.push([pair[0], compiler.reference === undefined]);
    }
    for (const form of commonJsForms) {
      files.push([`written${++id}.cjs`, true]);
      write(`written${id}.cjs`, form(...twoNames(random), './other.cjs'));
    }
  }
  write('quoted.mjs', writeQuotedForms());
  files.push(['quoted.mjs', true]);
  write('main.mjs', main.replace('FILES', JSON.stringify(files)));
  return folders;
}

export interface Observed {
  readonly code: number | null;
  readonly stderr: string;
  readonly lines: readonly string[];
  /** What the tracer has left without probes. That many variables have the names of `--node-state` does not count. */
  readonly gaps: readonly string[];
}

export async function runPlain({ plain }: GeneratedProgram, node: string): Promise<Observed> {
  const { code, stdout, stderr } = await run(node, ['main.mjs'], { cwd: plain, env });
  return { code, stderr, lines: stdout.split('\n'), gaps: [] };
}

export async function runWith(options: readonly string[], { traced }: GeneratedProgram, node: string): Promise<Observed> {
  const { code, stdout, stderr, trace } = await record(['--level', 'full', ...options, 'main.mjs'], { cwd: traced, node, env });
  const { gaps } = loadTrace(trace).trace.header;
  return {
    code,
    stderr,
    lines: stdout.split('\n'),
    gaps: gaps.filter((gap) => !/^(?:The state .+ is unknown, because|Some errors were not recorded)/.test(gap)),
  };
}

const env = { ...process.env, NODE_NO_WARNINGS: '1' };
