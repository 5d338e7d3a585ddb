// Parses source text with Babel, with the syntax plugins that each kind of file needs.

import { type ParserOptions, parse as parseWithBabel } from '@babel/parser';
import type { SourceFormat } from '../model/source/edits.ts';
import type { NodeOf } from './syntax.ts';

const proposals = ['decoratorAutoAccessors', 'sourcePhaseImports', 'deferredImportEvaluation'] as const;

/** The tree has nodes for parentheses, and offsets but no lines. @throws SyntaxError if the source does not parse */
export function parse(source: string, fileName: string, format: SourceFormat): NodeOf<'Program'> {
  const typescript = /\.[cm]?tsx?$/.test(fileName);
  const dialect: NonNullable<ParserOptions['plugins']> = typescript ? ['typescript'] : [];
  // In a `.ts` file `<T>x` is a type assertion, so JSX is not possible there.
  if (!typescript || fileName.endsWith('x')) dialect.push('jsx');
  // Only legacy decorators are allowed on parameters; only standard ones are allowed after `export`.
  const decorators = source.includes('@') && typescript ? (['decorators-legacy', 'decorators'] as const) : (['decorators'] as const);
  const sourceType = typescript && format === 'commonjs' ? 'unambiguous' : format;
  let failure: unknown;
  for (const kind of decorators) {
    try {
      const file = parseWithBabel(source, { ...options(sourceType), plugins: [...dialect, kind, ...proposals] });
      return file.program as unknown as NodeOf<'Program'>;
    } catch (error) {
      failure ??= error;
    }
  }
  throw failure;
}

function options(sourceType: SourceFormat): ParserOptions {
  // With `commonjs` Babel always allows these two, and rejects them as options.
  const topLevelSyntax = sourceType === 'unambiguous' ? { allowReturnOutsideFunction: true, allowNewTargetOutsideFunction: true } : {};
  const tree = { attachComment: false, locations: false, createParenthesizedExpressions: true };
  // An exported name can be a type that this parser doesn't see declared, such as a global one.
  return { sourceType, ...tree, allowUndeclaredExports: true, ...topLevelSyntax };
}
