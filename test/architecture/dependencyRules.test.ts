// Dependency rules between components. Each rule is tested with a temporary file that violates it.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';

const root = join(import.meta.dirname, '../..');
const temporaryFiles: string[] = [];

function writeTemporary(path: string, source: string): string {
  const full = join(root, path);
  mkdirSync(dirname(full), { recursive: true });
  writeFileSync(full, source);
  temporaryFiles.push(full);
  return full;
}

function deleteTemporary(): void {
  for (const file of temporaryFiles.splice(0)) rmSync(file);
}

afterEach(deleteTemporary);

/** Returns a line with the rule and the path of each error. All files at once, because Biome reads the whole repository each time. */
function lint(files: readonly string[]): readonly string[] {
  const options = ['lint', '--vcs-enabled=false', '--max-diagnostics=none', '--reporter=github'];
  const run = spawnSync(process.execPath, [join(root, 'node_modules/@biomejs/biome/bin/biome'), ...options, ...files], {
    cwd: root,
    encoding: 'utf8',
  });
  return run.stdout.split('\n').filter((line) => line.startsWith('::error'));
}

function compile(component: string): string {
  const run = spawnSync(
    process.execPath,
    [join(root, 'node_modules/typescript/bin/tsc'), '-p', component, '--noEmit', '--composite', 'false', '--emitDeclarationOnly', 'false'],
    {
      cwd: root,
      encoding: 'utf8',
    },
  );
  return run.stdout + run.stderr;
}

describe('import rules', () => {
  const forbidden = [
    ['src/model', 'model', "import { readFileSync } from 'node:fs';\nexport const x: unknown = readFileSync;\n"],
    ['src/model', 'model', "import type { Row } from '../layout/geometry.ts';\nexport type X = Row;\n"],
    ['src/analysis', 'analysis', "import type { Row } from '../layout/geometry.ts';\nexport type X = Row;\n"],
    ['src/layout', 'layout', "import { replay } from '../replay/replay.ts';\nexport const x: unknown = replay;\n"],
    [
      'src/host',
      'host',
      "import { installMessages } from '../tracer/messages/installMessages.ts';\nexport const x: unknown = installMessages;\n",
    ],
    ['src/tracer', 'tracer', "import { transform } from '../transform/transform.ts';\nexport const x: unknown = transform;\n"],
    ['src/tracer', 'tracer', "import { parse } from '@babel/parser';\nexport const x: unknown = parse;\n"],
    ['src/tracer', 'tracer', "import { createHook } from 'node:async_hooks';\nexport const x: unknown = createHook;\n"],
    ['src/tracer', 'tracer', "import { types } from 'node:util';\nexport const x: unknown = types;\n"],
    [
      'src/extension',
      'extension',
      "import { runSubcommand } from '../cli/subcommands/run.ts';\nexport const x: unknown = runSubcommand;\n",
    ],
    ['src/host', 'host', "import { window } from 'vscode';\nexport const x: unknown = window;\n"],
    ['webview', 'webview', "import { readFileSync } from 'node:fs';\nexport const x: unknown = readFileSync;\n"],
    ['webview', 'webview', "import { replay } from '../src/replay/replay.ts';\nexport const x: unknown = replay;\n"],
  ] as const;

  const accepted = "import { op } from '../model/wire/opcodes.ts';\nexport const x: unknown = op;\n";
  let errors: readonly string[] = [];

  beforeAll(() => {
    errors = lint([
      ...forbidden.map(([component, _name, source], index) => writeTemporary(`${component}/plantedViolation${index}.ts`, source)),
      writeTemporary('src/analysis/plantedImport.ts', accepted),
      writeTemporary('src/model/plantedOne.ts', "import { two } from './plantedTwo.ts';\nexport const one: unknown = two;\n"),
      writeTemporary('src/model/plantedTwo.ts', "import { one } from './plantedOne.ts';\nexport const two: unknown = one;\n"),
    ]);
    deleteTemporary();
  });

  /** Returns the names of the rules that a file violates. */
  const rulesBrokenBy = (file: string): readonly string[] =>
    errors.filter((line) => line.includes(`${file},`)).map((line) => /title=([^,]*)/.exec(line)![1]);

  it.each(forbidden.map((one, index) => [...one, index] as const))(
    'Biome rejects a forbidden import in %s (%s): %s',
    (component, _name, _source, index) => {
      expect(rulesBrokenBy(`${component}/plantedViolation${index}.ts`)).toContain('lint/style/noRestrictedImports');
    },
  );

  it('Biome accepts an import from a lower layer', () => {
    expect(rulesBrokenBy('src/analysis/plantedImport.ts')).toEqual([]);
  });

  it('Biome rejects an import cycle', () => {
    expect(rulesBrokenBy('src/model/plantedTwo.ts')).toContain('lint/suspicious/noImportCycles');
  });
});

describe('globals of each platform', () => {
  it.each([
    ['src/model', 'export const x: number = process.pid;\n', 'process'],
    ['src/layout', 'export const x: unknown = document.body;\n', 'document'],
    ['src/host', 'export const x: unknown = document.body;\n', 'document'],
    ['webview', 'export const x: number = process.pid;\n', 'process'],
  ])('the compiler rejects a global of another platform in %s: %s', (component, source, name) => {
    writeTemporary(`${component}/plantedViolation.ts`, source);
    expect(compile(component)).toMatch(new RegExp(`plantedViolation.*Cannot find name '${name}'`));
  });
});

describe('contents of the bundles', () => {
  function inputsOf(name: string): readonly string[] {
    const meta = JSON.parse(readFileSync(join(root, `build/meta/${name}.json`), 'utf8')) as {
      inputs: Record<string, { imports: { path: string; external?: boolean }[] }>;
    };
    return [
      ...Object.keys(meta.inputs),
      ...Object.values(meta.inputs).flatMap((input) => input.imports.filter((one) => one.external === true).map((one) => one.path)),
    ];
  }

  function findForbidden(inputs: readonly string[], allowed: RegExp): readonly string[] {
    return inputs.filter((path) => !allowed.test(path));
  }

  it('the preload bundle contains only tracer, model and node:*', () => {
    expect(findForbidden(inputsOf('preload'), /^(src\/tracer\/|src\/model\/|node:)/)).toEqual([]);
  });

  it('the transform bundle contains only transform, model and the parsers', () => {
    expect(
      findForbidden(
        inputsOf('transform'),
        /^(src\/transform\/|src\/model\/|node_modules\/(@babel|sucrase|@jridgewell|lines-and-columns|ts-interface-checker)\/)/,
      ),
    ).toEqual([]);
  });

  it.each(['timelineWorker', 'terminalMain', 'cli'])(
    'the %s bundle, which runs outside the extension host, does not import vscode',
    (name) => {
      expect(inputsOf(name)).not.toContain('vscode');
    },
  );

  it('the extension bundle does not contain the code that reads traces, so that it loads fast', () => {
    expect(inputsOf('extension')).toContain('vscode');
    expect(findForbidden(inputsOf('extension'), /^(?!src\/(replay|analysis|viewmodel)\/)/)).toEqual([]);
  });

  it('the check detects a forbidden package in a bundle', () => {
    const folder = mkdtempSync(join(root, 'build/planted-'));
    const entry = join(folder, 'entry.ts');
    writeFileSync(entry, "import { parse } from '@babel/parser';\nconsole.log(parse);\n");
    const out = join(folder, 'meta.json');
    execFileSync(
      process.execPath,
      [
        '-e',
        `require('esbuild').build({ entryPoints: [${JSON.stringify(entry)}], bundle: true, write: false, platform: 'node', metafile: true, outdir: 'x' }).then((r) => require('fs').writeFileSync(${JSON.stringify(out)}, JSON.stringify(r.metafile)))`,
      ],
      { cwd: root },
    );
    const meta = JSON.parse(readFileSync(out, 'utf8')) as { inputs: Record<string, unknown> };
    rmSync(folder, { recursive: true });
    expect(findForbidden(Object.keys(meta.inputs), /^(src\/tracer\/|src\/model\/|node:)/)).toContain(
      'node_modules/@babel/parser/lib/index.js',
    );
  });
});
