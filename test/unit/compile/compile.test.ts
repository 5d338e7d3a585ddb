// The output of the compiler for JSX and for CommonJS.

import { describe, expect, it } from 'vitest';
import { compile } from '../../../src/compile/compile.ts';
import type { CompilerOptions, ModuleFormat } from '../../../src/model/source/typeScript.ts';

function compiled(source: string, options: CompilerOptions, format: ModuleFormat = 'commonjs', usesTsx = false): string {
  const project = { tsconfig: null, options, usesTsx, unsupported: [] };
  return compile({ source, path: '/app/a.tsx', format, project, library: null }).code;
}

describe('JSX', () => {
  it.each([
    [{}, 'React.createElement(React.Fragment'],
    [{ jsx: 'preserve', jsxFactory: 'h', jsxFragmentFactory: 'F' }, 'h(F'],
    [{ jsx: 'react-jsx', jsxImportSource: 'preact' }, 'from "preact/jsx-runtime"'],
    [{ jsx: 'react-jsxdev' }, 'from "react/jsx-dev-runtime"'],
  ])('follows the options %j', (options, text) => {
    expect(compiled('export const view = <><b /></>;', options, 'module')).toContain(text);
  });

  it('requires its runtime in CommonJS, after the hashbang and the directive', () => {
    const code = compiled("#!/usr/bin/env node\n'use strict';\nmodule.exports = <a />;", { jsx: 'react-jsx' });
    expect(code).toMatch(/^#!.*\n'use strict';\n.*require\("react\/jsx-runtime"\)/s);
  });
});

describe('CommonJS', () => {
  it.each([
    [{ module: 'commonjs' }, false, /require\('x'\)/],
    [{ module: 'nodenext' }, false, /^import\('x'\);$/m],
    [{ module: 'commonjs' }, true, /__esModule\?m\.default:m\)\)\(import\('x'\)\)/],
  ])('compiles import() for %j, with tsx: %s', (options, usesTsx, pattern) => {
    expect(compiled("export {};\nimport('x');", options, 'commonjs', usesTsx)).toMatch(pattern);
  });

  it.each([
    [{ module: 'commonjs' }, 'const x = require("x")'],
    [{ module: 'commonjs', esModuleInterop: true }, 'const x = __importStar(require("x"))'],
  ])('compiles import * as for %j, and keeps the interop of default imports', (options, text) => {
    const code = compiled('import * as x from "x"; import y from "y"; x(y);', options);
    expect([code.includes(text), code.includes('__importDefault(require("y"))')]).toEqual([true, true]);
  });
});
