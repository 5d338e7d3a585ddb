// Dependency rules between components. Each rule is tested with a temporary file that violates it.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { beforeAll, describe, expect, it } from 'vitest';
import { checkPlantedFiles } from './plantedFiles.ts';

const root = join(import.meta.dirname, '../..');

const notReferenced = 'is not listed within the file list of project';
const restricted = 'noRestrictedImports';

/** The component, the source of a file in it, and a part of the expected error. */
const violations = [
  ['src/model', "export * from '../layout/value.ts';", notReferenced],
  ['src/analysis', "export type * from '../layout/value.ts';", notReferenced],
  ['src/text', "export * from '../analysis/value.ts';", notReferenced],
  ['src/layout', "export * from '../replay/value.ts';", notReferenced],
  ['src/host', "export * from '../tracer/value.ts';", notReferenced],
  ['src/tracer', "export * from '../transform/value.ts';", notReferenced],
  ['src/extension', "export * from '../cli/value.ts';", notReferenced],
  ['webview', "export * from '../src/host/value.ts';", notReferenced],
  ['src/tracer', "export * from '@babel/parser';", restricted],
  ['src/tracer', "export * from 'node:async_hooks';", restricted],
  ['src/tracer', "export * from 'node:util';", restricted],
  ['src/host', "export * from 'vscode';", restricted],
  ['webview', "export * from 'node:fs';", restricted],
  ['src/model', "export * from 'node:fs';", "Cannot find name 'node:fs'"],
  ['src/model', 'process.exit();', "Cannot find name 'process'"],
  ['webview', 'process.exit();', "Cannot find name 'process'"],
  ['src/layout', 'document.close();', "Cannot find name 'document'"],
  ['src/host', 'document.close();', "Cannot find name 'document'"],
] as const;

describe('imports and globals', () => {
  const planted = violations.map(([component, source, error], index) => [source, `${component}/planted${index}.ts`, error] as const);
  let errors: readonly string[] = [];
  const errorsIn = (path: string): string => errors.filter((line) => line.includes(path)).join('\n');

  beforeAll(() => {
    errors = checkPlantedFiles({
      ...Object.fromEntries(planted.map(([source, path]) => [path, source])),
      'src/analysis/direct.ts': "export * from '../model/value.ts';",
      'webview/transitive.ts': "export * from '../src/replay/value.ts';",
      'src/model/one.ts': "import type { Two } from './two.ts'; export type One = Two[];",
      'src/model/two.ts': "import type { One } from './one.ts'; export type Two = One[];",
    });
  });

  it.each(planted)('`%s` is rejected in %s', (_source, path, error) => {
    expect(errorsIn(path)).toContain(error);
  });

  it('an import cycle is rejected, even if it contains only types', () => {
    expect(errorsIn('src/model/two.ts')).toContain('noImportCycles');
  });

  it('a component can import the components that it references, directly or transitively', () => {
    expect(errorsIn('src/analysis/direct.ts')).toBe('');
    expect(errorsIn('webview/transitive.ts')).toBe('');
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

  it.each(['preload', 'tracer'])('the %s bundle contains only tracer, ownFiles, model and node:*', (bundle) => {
    expect(findForbidden(inputsOf(bundle), /^(src\/tracer\/|src\/ownFiles\/|src\/model\/|node:|own-built-ins:)/)).toEqual([]);
  });

  it('the scheduler bundle contains only scheduler, model, node:*, the base of the tracer, and how it reads names, commands, annotations and addons', () => {
    const ofTracer =
      'base/|sources/(socketReads|addonFiles|addonImports)|features/(messages/(names/|handleStamp)|nodes/readAnnotation|services/)';
    expect(findForbidden(inputsOf('scheduler'), new RegExp(`^(src/scheduler/|src/model/|node:|src/tracer/(${ofTracer}))`))).toEqual([]);
  });

  it('the transform bundle contains only transform, model and the parser', () => {
    expect(findForbidden(inputsOf('transform'), /^(src\/transform\/|src\/model\/|node_modules\/@babel\/)/)).toEqual([]);
  });

  it.each(['workers', 'terminalMain', 'cli', 'commandLine'])(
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
    const stdin = { contents: "import '@babel/parser';", resolveDir: root };
    const { metafile } = buildSync({ stdin, absWorkingDir: root, bundle: true, write: false, metafile: true });
    expect(findForbidden(Object.keys(metafile.inputs), /^(src\/tracer\/|src\/model\/|node:)/)).toContain(
      'node_modules/@babel/parser/lib/index.js',
    );
  });
});
