// Builds the timeline, both as one self-contained HTML file and as a script and a style sheet for the VS Code webview.

import { createHash } from 'node:crypto';
import { mkdir, readFile, writeFile } from 'node:fs/promises';
import { dirname } from 'node:path';
import { brotliCompressSync, constants } from 'node:zlib';
import { build } from 'esbuild';
import { escapeToAscii } from './escapeToAscii.mjs';

/** Entry points and output of the page that ships with the command line. */
const productionPage = {
  entry: 'webview/htmlEntry.ts',
  worker: 'src/viewmodel/worker.ts',
  outfile: 'dist/timeline.html.br',
  meta: 'build/meta',
};

/**
 * Writes the page to `outfile`, with the placeholder `<!--trace-->` still in it. `worker`: null for a page that creates its own
 * timeline source. `meta`: a folder for esbuild's metafiles, webview.json and viewmodel.json. An `outfile` that ends with `.br` is
 * compressed with Brotli, which makes the VSIX smaller.
 */
export async function buildTimeline({ entry, worker, outfile, meta } = productionPage) {
  const [template, style, script, workerScript] = await Promise.all([
    readFile('webview/index.html', 'utf8'),
    bundleStyle('webview/styles/timeline.css'),
    bundleScript(entry, meta === undefined ? null : `${meta}/webview.json`),
    worker === null ? '' : bundleScript(worker, meta === undefined ? null : `${meta}/viewmodel.json`),
  ]);
  const parts = {
    policy: policyFor(script, style),
    style: `<style>${style}</style>`,
    worker: `<script type="text/plain" id="worker">${workerScript}</script>`,
    script: `<script>${script}</script>`,
  };
  const page = template.replace(/<!--(policy|style|script|worker)-->/g, (_, part) => parts[part]);
  await mkdir(dirname(outfile), { recursive: true });
  await writeFile(outfile, outfile.endsWith('.br') ? brotliCompressSync(page, { params: { [constants.BROTLI_PARAM_QUALITY]: 9 } }) : page);
}

/** Writes the script and the style sheet of the VS Code webview to dist/webview. */
export async function buildTimelineForEditor() {
  const [style, script] = await Promise.all([
    bundleStyle('webview/styles/timeline.css'),
    bundleScript('webview/vscodeEntry.ts', 'build/meta/editorView.json'),
  ]);
  await mkdir('dist/webview', { recursive: true });
  await Promise.all([writeFile('dist/webview/timeline.css', style), writeFile('dist/webview/timeline.js', script)]);
}

async function bundleScript(entry, metafile) {
  const result = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    minify: true,
    format: 'iife',
    platform: 'browser',
    target: 'es2022',
    charset: 'ascii',
    legalComments: 'inline',
    metafile: true,
    logLevel: 'warning',
  });
  if (metafile !== null) {
    await mkdir(dirname(metafile), { recursive: true });
    await writeFile(metafile, JSON.stringify(result.metafile));
  }
  return escapeForScript(escapeToAscii(result.outputFiles[0].text));
}

async function bundleStyle(entry) {
  const result = await build({
    entryPoints: [entry],
    bundle: true,
    write: false,
    minify: true,
    loader: { '.css': 'css' },
    logLevel: 'warning',
  });
  return result.outputFiles[0].text.trim();
}

/** Escapes `</script` and `<!--`, which would end the inline script element. The content security policy hashes the result. */
function escapeForScript(text) {
  return text.trim().replaceAll('</script', '<\\/script').replaceAll('<!--', '<\\!--');
}

/** Content security policy that allows only the inline script and style, and a worker from a blob. Network requests are blocked. */
function policyFor(script, style) {
  const hash = (text) => `'sha256-${createHash('sha256').update(text).digest('base64')}'`;
  return [
    "default-src 'none'",
    // The worker's script is loaded from a `blob:` URL.
    `script-src ${hash(script)} blob:`,
    'worker-src blob:',
    `style-src ${hash(style)}`,
    'img-src data:',
    "base-uri 'none'",
    "form-action 'none'",
  ].join('; ');
}
