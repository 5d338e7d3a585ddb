// Builds dist/: the command line, the bundles that run inside a traced program, the extension and the timeline page.
// With --development, the bundles that run in Node.js have source maps and are not minified.

import { copyFile, mkdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { build } from 'esbuild';
import { installNative } from './building/buildNative.mjs';
import { buildTimeline, buildTimelineForEditor } from './building/buildWebview.mjs';
import { escapeToAscii } from './building/escapeToAscii.mjs';
import { ownBuiltIns } from './building/ownBuiltIns.mjs';
import { packTemplates } from './building/packTemplates.mjs';
import { writeRulePages } from './building/writeRulePages.mjs';
import { writeLicenses } from './releasing/licenses.mjs';

// esbuild is a Go program. By default, it spends a fifth of its time on collecting garbage.
process.env.GOGC ??= '400';

const isDevelopment = process.argv.includes('--development');
const { version } = JSON.parse(await readFile('package.json', 'utf8'));

/** The bundles that run in Node. test/architecture checks their dependencies from the metafiles in build/meta. */
const bundles = {
  cli: 'src/cli/start.ts',
  commandLine: 'src/cli/main.ts',
  library: 'src/cli/library/main.ts',
  codeCache: 'src/tracer/loading/codeCache.ts',
  mcpServer: 'src/cli/tools/mcpServer.ts',
  formats: 'src/cli/formats/bundle.ts',
  preload: 'src/tracer/preload.ts',
  scheduler: 'src/scheduler/preload.ts',
  tracer: 'src/tracer/startTracing.ts',
  transform: 'src/transform/transform.ts',
  resolve: 'src/resolve/resolve.ts',
  libraries: 'src/resolve/libraries.ts',
  compile: 'src/compile/compile.ts',
  enter: 'src/host/auto/enter.ts',
  startOwnRun: 'src/host/auto/startOwnRun.ts',
  adoptMain: 'src/host/auto/adoptMain.ts',
  register: 'src/cli/register/register.ts',
  startRegistered: 'src/cli/register/startRegistered.ts',
  store: 'src/store/main.ts',
  helperMain: 'src/host/flight/helperMain.ts',
  cleanUp: 'src/host/explore/cleanUpMain.ts',
  holders: 'src/host/holders/main.ts',
  extension: 'src/extension/activate.ts',
  terminalMain: 'src/extension/terminal/terminalMain.ts',
};

/** The workers of the extension have most of their code in common. Each is a file of one line that starts its part of workers.cjs. */
const workers = {
  timelineWorker: 'src/extension/editor/timelineWorker.ts',
  compareWorker: 'src/extension/compare/compareWorker.ts',
};

/** No stack of a traced program shows these bundles, and short names make them smaller. */
const withShortNames = [
  'adoptMain',
  'commandLine',
  'compile',
  'extension',
  'formats',
  'helperMain',
  'holders',
  'library',
  'mcpServer',
  'store',
  'terminalMain',
  'transform',
  'workers',
];

/** As in a browser, TypeScript then neither loads modules of Node.js nor changes the process. */
const compilerOptions = { define: { 'process.browser': 'true' } };

/** `input`: the options of esbuild that name the entry point. */
async function buildForNode(name, input) {
  const result = await build({
    ...input,
    outfile: `dist/${name}.cjs`,
    bundle: true,
    external: ['vscode'],
    platform: 'node',
    format: 'cjs',
    // A terminal loads `enter` into any version of Node.js. The others run in the editor's Node.js and in that of the traced program,
    // or say that this one is too old.
    target: name === 'enter' ? 'node8' : 'node20',
    // npm links the command to this file.
    banner: name === 'cli' ? { js: '#!/usr/bin/env node' } : {},
    sourcemap: isDevelopment,
    charset: 'ascii',
    // Loading the bundles is half of the startup overhead of a small program. Identifiers stay readable for stack traces.
    minifySyntax: !isDevelopment,
    minifyWhitespace: !isDevelopment,
    minifyIdentifiers: !isDevelopment && withShortNames.includes(name),
    legalComments: 'inline',
    metafile: true,
    logLevel: 'warning',
    // The main file of this package is UMD, which can't be bundled.
    alias: { 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' },
    // A script from the code cache has no `import()`.
    ...(name === 'commandLine' && { supported: { 'dynamic-import': false } }),
    ...(name === 'tracer' && { define: { packageVersion: JSON.stringify(version) }, plugins: [ownBuiltIns] }),
    ...(name === 'compile' && compilerOptions),
    // minimatch salts its markers, and must not take a replay's seeded numbers for that.
    ...(name === 'libraries' && { define: { 'Math.random': 'Number' } }),
    // Only of ES modules can the unused parts of the S3 client be left out.
    ...(name === 'store' && { mainFields: ['module', 'main'] }),
  });
  await writeFile(`build/meta/${name}.json`, JSON.stringify(result.metafile));
}

async function buildWorkers() {
  const starts = Object.entries(workers).map(([name, entry]) => `exports.${name} = () => require('./${entry}');`);
  await buildForNode('workers', { stdin: { contents: starts.join('\n'), resolveDir: '.' } });
  for (const name of Object.keys(workers)) await writeFile(`dist/${name}.cjs`, `require('./workers.cjs').${name}();\n`);
}

/**
 * Before a fatal error, Node.js prints the line that has thrown it, unless the line has this comment. If a patched native function throws,
 * that line is the tracer's. All line breaks of the minified bundle are in template literals.
 */
async function hideFromExcerpts(bundle) {
  const code = (await readFile(bundle, 'utf8')).trimEnd().replaceAll('\n', '\\n');
  await writeFile(bundle, `${code}/* node-do-not-add-exception-line */\n`);
}

/** @type {(bundle: string) => Promise<void>} */
async function rewriteAsAscii(bundle) {
  await writeFile(bundle, escapeToAscii(await readFile(bundle, 'utf8')));
}

/** The tracer identifies these files by their modification time. Keeping an unchanged file keeps the cache of their results valid. */
const versionedFiles = ['transform.cjs', 'compile.cjs', 'lib.es5.d.ts'];

async function keepIfUnchanged(name) {
  const previous = await readFile(`build/previous-${name}`).catch(() => null);
  if (previous?.equals(await readFile(`dist/${name}`))) await rename(`build/previous-${name}`, `dist/${name}`);
}

await mkdir('build/meta', { recursive: true });
// There are none before the first build.
await Promise.allSettled(versionedFiles.map((name) => rename(`dist/${name}`, `build/previous-${name}`)));
await rm('dist', { recursive: true, force: true });
// One build of esbuild uses all cores. Several at once only need more memory, and more time to collect it.
for (const [name, entry] of Object.entries(bundles)) await buildForNode(name, { entryPoints: [entry] });
await buildWorkers();
// Both steps move code, which would make a source map wrong.
if (!isDevelopment) {
  await Promise.all(['dist/tracer.cjs', 'dist/scheduler.cjs'].map(hideFromExcerpts));
  await Promise.all(['dist/commandLine.cjs', 'dist/tracer.cjs', 'dist/transform.cjs'].map(rewriteAsAscii));
}
await copyFile('node_modules/typescript6/lib/lib.es5.d.ts', 'dist/lib.es5.d.ts');
await copyFile('src/tracer/features/errors/literals/fixedTexts.bin', 'dist/fixedTexts.bin');
await copyFile('src/cli/library/api.ts', 'dist/library.d.cts');
await Promise.all(versionedFiles.map(keepIfUnchanged));
await buildTimeline();
await buildTimelineForEditor();
writeLicenses('build/meta', 'dist/LICENSES.txt');
packTemplates();
await writeRulePages();
installNative();
