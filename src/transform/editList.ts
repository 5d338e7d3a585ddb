// Collects the edits and sites of one file during the walk.

import type { Site, SiteFacts, SiteKind } from '../model/facts/sites.ts';
import { siteKinds } from '../model/facts/sites.ts';
import type { Edit, Instrumentation, SkippedFunction } from '../model/source/edits.ts';
import { codeOf } from '../model/vocabulary.ts';
import type { LineIndex } from './lineIndex.ts';
import { is, type Node } from './syntax.ts';

/** A source map may have no entry for the start of `(0, module.name)(…)`, which a compiler has added. */
function startOf(node: Node): number {
  if (is(node, 'CallExpression')) return startOf(node.callee);
  if (is(node, 'MemberExpression')) return startOf(node.object);
  return is(node, 'ParenthesizedExpression') && is(node.expression, 'SequenceExpression')
    ? node.expression.expressions.at(-1)!.start
    : node.start;
}

type FindDeclaration = (name: string, at: Node) => Node | undefined;

/** Accepts edits at any offset, in any order. Texts at the same offset keep the order of the calls. */
export class EditList {
  readonly #source: string;
  readonly #lines: LineIndex;
  readonly #edits: Edit[] = [];
  readonly #moved = new Map<number, number>();
  readonly #sites: Site[] = [];
  readonly #skipped: SkippedFunction[] = [];
  readonly #findDeclaration: FindDeclaration | undefined;

  constructor(source: string, lines: LineIndex, findDeclaration?: FindDeclaration) {
    this.#findDeclaration = findDeclaration;
    this.#lines = lines;
    this.#source = source;
  }

  /** Adds a site. @returns its index, to be passed to {@link insert} */
  site(kind: SiteKind, name: string, at: Node, facts?: Omit<Site, 'kind' | 'name' | 'line' | 'column'>): number {
    const declaration = this.#findDeclaration?.(name, at);
    const named = declaration && { namedAt: this.#lines.positionAt(declaration.start) };
    return this.#sites.push({ kind: codeOf(siteKinds, kind), name, ...this.#lines.positionAt(startOf(at)), ...named, ...facts }) - 1;
  }

  /** Adds facts to a site. */
  describe(site: number, facts: SiteFacts & Pick<Site, 'spots'>): void {
    this.#sites[site] = { ...this.#sites[site]!, ...facts };
  }

  /** Reports an async function that gets no probes. */
  skip(name: string, { start }: Node, reason: string): void {
    this.#skipped.push({ name, ...this.#lines.positionAt(start), reason });
  }

  /** Each `\0` in `text` is a placeholder for the number of the next of `sites`. */
  insert(at: number, text: string, ...sites: readonly number[]): void {
    if (text === '') return;
    // Minified source contains `await(0,f)()` and `return[x]`: the text must not join the keyword.
    const separated = /^[\w$]/.test(text) && /[\w$]/.test(this.#source.charAt(at - 1)) ? ` ${text}` : text;
    this.#edits.push(sites.length === 0 ? { at, remove: 0, text: separated } : { at, remove: 0, text: separated, sites });
  }

  /** Replaces the source between two offsets by `text`, but keeps its line breaks after `text`. */
  replace(start: number, end: number, text: string): void {
    let rest = text;
    for (const line of this.#source.slice(start, end).matchAll(/[^\n\r\u2028\u2029]+/g)) {
      this.#edits.push({ at: start + line.index, remove: line[0].length, text: rest });
      rest = '';
    }
    if (rest !== '') this.insert(start, rest);
  }

  /** Whatever is inserted at the offset `from` is inserted at `to` instead, which only white space and comments may separate from it. */
  moveBack(from: number, to: number): void {
    this.#moved.set(from, to);
  }

  /** The edits are ordered by offset, with one edit per offset. */
  finish(): Instrumentation {
    const edits: Edit[] = [];
    for (const planned of this.#edits.sort((a, b) => a.at - b.at)) {
      const edit = this.#moved.has(planned.at) ? { ...planned, at: this.#moved.get(planned.at)! } : planned;
      const last = edits.at(-1);
      if (last?.at === edit.at) edits[edits.length - 1] = mergeEdits(last, edit);
      else edits.push(edit);
    }
    return { sites: this.#sites, edits, ...(this.#skipped.length > 0 && { skipped: this.#skipped }) };
  }
}

function mergeEdits(first: Edit, second: Edit): Edit {
  const { at } = first;
  const remove = Math.max(first.remove, second.remove);
  const text = first.text + second.text;
  const sites = first.sites?.concat(second.sites ?? []) ?? second.sites;
  return sites === undefined ? { at, remove, text } : { at, remove, text, sites };
}

/** Replaces non-ASCII characters of an identifier or string literal by code point escapes. */
export function escapeNonAscii(text: string): string {
  return text.replace(/[^\0-\x7f]/gu, (character) => `\\u{${character.codePointAt(0)!.toString(16)}}`);
}
