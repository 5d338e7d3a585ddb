// The column edits of the files of one debugged thread. Trackers can't delay a message, so lookups have to be synchronous.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { isAbsolute, join } from 'node:path';
import { valueOrNull } from '../../host/valueOrNull.ts';
import { columnEditsExpression } from '../../model/contract/debugging.ts';
import { type ColumnEdits, columnEditsOf } from '../../model/source/columnEdits.ts';
import { isInPackage } from '../../model/userCode.ts';
import type * as Transformer from '../../transform/transform.ts';
import { realPath } from '../workspacePath.ts';

export class FileEdits {
  readonly #dist: string;
  readonly #byPath = new Map<string, ColumnEdits>();
  /** The files that the thread has loaded since the last {@link load}. */
  readonly #loaded: string[] = [];

  constructor(dist: string) {
    this.#dist = dist;
  }

  addLoaded(path: string): void {
    if (this.#isUserCode(path)) this.#loaded.push(path);
  }

  /** Asks the stopped thread for the edits that it has applied. */
  async load(evaluate: (expression: string) => Promise<readonly (ColumnEdits | null)[] | null>): Promise<void> {
    const paths = this.#loaded.splice(0);
    if (paths.length === 0) return;
    const edits = await evaluate(`'[' + [${paths.map((path) => columnEditsExpression(realPath(path))).join()}] + ']'`);
    if (edits === null) this.#loaded.push(...paths);
    else for (const [index, path] of paths.entries()) this.#byPath.set(path, edits[index] ?? {});
  }

  get(path: string): ColumnEdits {
    if (!this.#isUserCode(path)) return {};
    const edits = this.#byPath.get(path) ?? valueOrNull(() => this.#predict(path)) ?? {};
    this.#byPath.set(path, edits);
    return edits;
  }

  #isUserCode(path: string): boolean {
    return isAbsolute(path) && !isInPackage(path) && !path.startsWith(this.#dist);
  }

  /** Breakpoints are set before their file is loaded. The real site ids may be longer, but V8 moves a breakpoint forward. */
  #predict(fileName: string): ColumnEdits {
    const bundle = join(this.#dist, 'transform.cjs');
    const { transform } = createRequire(bundle)(bundle) as typeof Transformer;
    const source = readFileSync(fileName, 'utf8');
    const transformed = transform({ source, fileName, format: 'unambiguous', typescript: /\.[cm]?ts$/.test(fileName), isDebugged: true });
    return columnEditsOf(source, transformed?.edits ?? [], 1);
  }
}
