// Writes the page of each rule to dist/rules, from its help and from its programs `example` and `corrected` in test/programs/rules.
// The editor opens these pages, and `trace-concurrency explain` prints them.

import { globSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { build } from 'esbuild';
import { ignoreComment } from '../../src/model/source/ignoreComments.ts';

const levelFull = '[level `full`](docs/start/what-a-trace-can-tell.md#levels-of-recording)';
const needsTexts = {
  'level full': levelFull,
  'no gaps': 'a recording without gaps',
  'all records': `${levelFull} and a recording without gaps`,
  'whole life': 'a recording without gaps, up to the end',
};

export async function writeRulePages() {
  mkdirSync('dist/rules');
  for (const rule of await loadRules()) {
    // A help names the pages of the manual by their paths in the package.
    writeFileSync(`dist/rules/${rule.name}.md`, pageOf(rule).replaceAll('](docs/', '](../../docs/'));
  }
}

/** Bundling the rules is faster than importing their hundreds of TypeScript files one by one. */
async function loadRules() {
  const outfile = resolve('build/rules.mjs');
  await build({ entryPoints: ['src/analysis/rules/allRules.ts'], outfile, bundle: true, platform: 'node', format: 'esm' });
  return (await import(pathToFileURL(outfile).href)).rules;
}

/** As in ESLint, the programs come before the details: the first two paragraphs of a help say what is wrong and what to do. */
function pageOf({ name, question, help, severity, needs, thresholds = {} }) {
  const paragraphs = help.split('\n\n');
  const example = readProgram(name, 'example');
  const needed = needs === undefined ? '' : ` The rule needs ${needsTexts[needs]}.`;
  const thresholdLines = Object.values(thresholds).map(({ text, meaning }) => `- ${text}: ${meaning}`);
  const blocks = [
    `# ${name}`,
    `${question} Severity: ${severity === 'information' ? '' : 'up to '}${severity}.${needed}`,
    ...paragraphs.slice(0, 2),
    section('Wrong', codeBlock(example)),
    section('Corrected', codeBlock(changedPartOf(example, readProgram(name, 'corrected')))),
    section('Details', paragraphs.slice(2).join('\n\n')),
    section('Thresholds', thresholdLines.join('\n')),
    section('Silence a finding', `Add this comment above its line:\n\n${codeBlock(`// ${ignoreComment} ${name}\n`)}`),
  ];
  return `${blocks.filter((block) => block !== '').join('\n\n')}\n`;
}

function section(title, body) {
  return body === '' ? '' : `## ${title}\n\n${body}`;
}

function codeBlock(code) {
  return `\`\`\`ts\n${code}\`\`\``;
}

/** Returns the program as a reader should see it, without what only its test needs. */
function readProgram(ruleName, kind) {
  const [file] = globSync(`test/programs/rules/${ruleName}/${kind}.{ts,mts,cts,js,mjs,cjs}`);
  if (file === undefined) throw new Error(`test/programs/rules/${ruleName} needs a program ${kind}.ts`);
  return readFileSync(file, 'utf8')
    .replaceAll(/^( *)(.*?) *\/\/ finds: [a-z-]+: (.*)$/gm, '$1$2\n$1// ↑ $3')
    .replaceAll(/^ *console\.log\('stop me'\);\n/gm, '')
    .replaceAll(/'\.\.\/\.\.\/locks\/locks\.ts';/g, "'./locks.ts'; // stands for a library of locks")
    .replaceAll(/'\.\.\/\.\.\/locks\/services\.ts';/g, "'./services.ts'; // stands for your client")
    .replaceAll(/'\.\.\/\.\.\/locks\/jobs\.ts';/g, "'./jobs.ts'; // stands for your queue and a remote API");
}

/** Splits a program into its comments and imports at the top, and its other top-level statements, each with its line breaks. */
function partsOf(program) {
  // A part goes on over template literals, and over the lines that are empty or indented, or start with a closing bracket.
  const parts = program.replaceAll(/^ *\/\/ ↑ .*\n/gm, '').match(/(?:`[^`]*`|.|\n(?=[\s})\]]))+\n/g) ?? [];
  const start = parts.findIndex((part) => !/^(\/\/|import )/.test(part));
  return { head: parts.slice(0, start), body: parts.slice(start) };
}

/** Leaves out the imports of the example, and the statements with which both programs start or end. */
function changedPartOf(example, corrected) {
  const before = partsOf(example);
  const after = partsOf(corrected);
  const isSame = (a, b = '') => a.trim() === b.trim();
  const start = after.body.findIndex((part, at) => !isSame(part, before.body[at]));
  const end = after.body.findLastIndex((part, at) => !isSame(part, before.body[at + before.body.length - after.body.length])) + 1;
  const head = after.head.filter((part) => !before.head.some((other) => isSame(part, other))).map((part) => `${part.trim()}\n`);
  const changed = `${after.body.slice(start, end).join('').trim()}\n`;
  return [...head, start > 0 ? '// …\n' : '', changed, end < after.body.length ? '// …\n' : ''].join('');
}
