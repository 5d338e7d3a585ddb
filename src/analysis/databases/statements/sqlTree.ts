// Looks up names and values in the syntax tree of a SQL statement.

import type { Expr } from 'pgsql-ast-parser';
import { type Operand, operandOf } from './statement.ts';

export function readValue(value: Expr | undefined): Operand {
  if (value?.type === 'cast') return readValue(value.operand);
  if (value?.type === 'null') return 'null';
  return value?.type === 'parameter' ? operandOf(value.name) : 'server';
}

export function columnsIn(tree: unknown): readonly string[] {
  return nodesIn(tree).flatMap((node) => (node.type === 'ref' ? nameOf(node) : []));
}

export function nodesIn(tree: unknown): readonly Expr[] {
  return typeof tree === 'object' && tree !== null ? [tree as Expr, ...Object.values(tree).flatMap(nodesIn)] : [];
}

export function nameOf({ name }: { readonly name: string }): string {
  return name.toLowerCase();
}
