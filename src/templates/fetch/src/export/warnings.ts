// Counts what the reader of an export could overlook, such as a field that no row has, or a URL without a row.

import { isRedirectedWrite, type Result } from '../outcomes.ts';

/** By a description of results. A line identifies the example, because all requests of a job can have the same URL. */
type Tallies = Map<string, { readonly count: number; readonly firstLine: number }>;

const withoutRows = 'URLs that gave no row, because their array is empty';

export class Warnings {
  readonly #tallies: Tallies = new Map();
  /** By path: whether any row has the field. */
  readonly #fields = new Map<string, boolean>();
  /** By the line of a URL with several pages: the rows of all of them. An empty last page is normal. */
  readonly #pagedRows = new Map<number, number>();

  addResult(result: Result): void {
    if (isRedirectedWrite(result)) tally(this.#tallies, `${result.method} requests that were redirected (see redirectedTo)`, result.line);
  }

  addUnexpected({ line }: Result, reason: string): void {
    tally(this.#tallies, `Answers that keep their body, because they ${reason}`, line);
  }

  addField(path: string, isPresent: boolean): void {
    if (!this.#fields.get(path)) this.#fields.set(path, isPresent);
  }

  addRows({ line, page, next }: Result, count: number): void {
    if (page ?? next) this.#pagedRows.set(line, (this.#pagedRows.get(line) ?? 0) + count);
    else if (count === 0) tally(this.#tallies, withoutRows, line);
  }

  describe(): string[] {
    const tallies = new Map(this.#tallies);
    for (const [line, count] of this.#pagedRows) if (count === 0) tally(tallies, withoutRows, line);
    const texts: string[] = [];
    for (const [path, isPresent] of this.#fields) if (!isPresent) texts.push(`No row has the field "${path}". Check its path.`);
    for (const [description, { count, firstLine }] of tallies)
      texts.push(`${description}: ${count.toLocaleString('en-US')}. The first is from line ${firstLine} of the input.`);
    return texts;
  }
}

function tally(tallies: Tallies, description: string, line: number): void {
  const { count, firstLine } = tallies.get(description) ?? { count: 0, firstLine: line };
  tallies.set(description, { count: count + 1, firstLine: Math.min(firstLine, line) });
}
