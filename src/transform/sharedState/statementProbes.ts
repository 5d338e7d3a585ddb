// Probes that are statements of their own. The program's expressions stay as they are, and so do the error messages that quote them.

import { runtimeGlobal as G } from '../../model/contract/launch.ts';
import { entryOf } from '../../model/entryOf.ts';
import { withoutStop } from '../../model/source/probeSyntax.ts';
import type { EditList } from '../editList.ts';
import { closest, type Path } from '../paths.ts';
import { is, isFunction, type Node } from '../syntax.ts';

/** Each `\0` in `text` stands for the next of `sites`. */
export interface Code {
  readonly text: string;
  readonly sites: readonly number[];
}

interface Insertion {
  readonly around: Node;
  readonly open: string;
  readonly close: string;
  readonly before: Code[];
  readonly after: Code[];
}

/** Collects the probes before the walk, and inserts them during it, so that they nest with all others. */
export class StatementProbes {
  readonly #edits: EditList;
  readonly #isDebugged: boolean;
  readonly #insertions = new Map<Node, Insertion>();

  constructor(edits: EditList, isDebugged: boolean) {
    this.#edits = edits;
    this.#isDebugged = isDebugged;
  }

  /** Ignores errors: an operand may not be initialized yet. */
  statement({ text, sites }: Code, variable?: string): Code {
    const expression = variable === undefined ? text : `(${variable})=${text}`;
    const body = this.#isDebugged ? withoutStop(`(${expression})?null:null`) : `{${expression}}`;
    return { text: `${variable === undefined ? '' : `var ${variable};`}try${body}catch{}`, sites };
  }

  /** `statement`: see `statementOf`. Nothing can follow the body of an arrow function. */
  add(side: 'before' | 'after', statement: Path, code: Code): void {
    const { node, parent } = closest(statement, (_, path) => !is(path.parent?.node, 'LabeledStatement'))!;
    const outer = parent!.node;
    const isInList = is(outer, 'BlockStatement', 'Program') || outer.type === 'SwitchCase';
    const list = this.#at(isFunction(outer) ? outer : node, node, isInList ? ';' : '{', isInList ? '' : '}')[side];
    if (!list.some(({ text, sites }) => text === code.text && sites.join() === code.sites.join())) list.push(code);
  }

  /** Adds code at the start of a block or a function. @returns false for any other node */
  addFirst(scope: Path, code: Code): boolean {
    const body = isFunction(scope.node) ? { node: scope.node.body!, parent: scope } : scope;
    const first = is(body.node, 'BlockStatement') && body.node.body[0] ? { node: body.node.body[0], parent: body } : body;
    if (first !== scope) this.add('before', first, code);
    return first !== scope;
  }

  /** `return X` → `return [X,probe][0]` */
  follow(expression: Node, probe: Code): void {
    this.#at(expression, expression, '[', '][0]').after.push(probe);
  }

  /** `X` → `open X close` */
  surround(expression: Node, open: Code, close: string): void {
    if (!this.#insertions.has(expression)) this.#at(expression, expression, '', close).before.push(open);
  }

  /** Declares an object that identifies one instance of a scope. See `withoutStop` for its body. @returns an operand */
  identify(scope: Path): string | undefined {
    const name = `${G}s${scope.node.start}`;
    const isAdded = this.addFirst(scope, { text: `function ${name}(){for(;;)while(${G}?.d);}`, sites: [] });
    // Attaching to a process edits only async functions, so the declaration can be missing.
    return isAdded ? `[typeof ${name}=="function"?${name}:null]` : undefined;
  }

  has(node: Node): boolean {
    return this.#insertions.has(node);
  }

  /** Whether the expression of this arrow function is put into a block. The code that visits it must then return its value. */
  opensBodyOf(node: Node): boolean {
    return isFunction(node) && this.#insertions.get(node)?.around === node.body;
  }

  enter(node: Node): void {
    const insertion = this.#insertions.get(node);
    if (insertion === undefined) return;
    const { around, open, before } = insertion;
    this.#edits.insert(around.start, open);
    for (const { text, sites } of before) this.#edits.insert(around.start, text, ...sites);
  }

  leave(node: Node): void {
    const insertion = this.#insertions.get(node);
    if (insertion === undefined) return;
    const { around, open, close, after } = insertion;
    for (const { text, sites } of after) this.#edits.insert(around.end, (open === '[' ? ',' : ';') + text, ...sites);
    this.#edits.insert(around.end, close);
  }

  #at(visited: Node, around: Node, open: string, close: string): Insertion {
    return entryOf(this.#insertions, visited, () => ({ around, open, close, before: [], after: [] }));
  }
}
