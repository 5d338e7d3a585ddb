// Decides by hashes whether a row meets the condition of a statement. The answer can be "perhaps".
//
//     condition                    row               answer
//     org = #a AND mail = #b       org #a, mail #b   yes
//     org = #a AND mail = #b       mail #c           no
//     org = #a AND mail = #b       org #a            perhaps: a part of the key is unknown
//     org = #a AND age > #d        org #a, age #e    perhaps, or yes if the row was found by the same term

import { nullHash, unknownHash, type ValueHash } from '../../model/trace/commandContent.ts';
import { hasColumn, isValueTerm, type Operand, type Term, type ValueTerm } from './statements/statement.ts';

/** By column. It has only the values that are known. */
export type Row = ReadonlyMap<string, ValueHash>;

export type Condition = readonly Term<ValueHash>[];
export type Answer = 'yes' | 'perhaps' | 'no';

/** What is known about a row beside its values. */
export interface Knowledge {
  /** It meets these terms. */
  readonly met: Condition;
  /** These columns change, so another value in one of them does not show that it is another row. */
  readonly changing: readonly string[];
}

export function hashOf(operand: Operand, inputs: readonly ValueHash[]): ValueHash {
  if (operand === 'null') return nullHash;
  return operand === 'server' ? unknownHash : (inputs[operand - 1] ?? unknownHash);
}

export function withInputs(terms: readonly Term[], inputs: readonly ValueHash[]): Condition {
  return terms.map((term) => {
    if (term.kind === 'either') return { kind: 'either', branches: term.branches.map((branch) => withInputs(branch, inputs)) };
    return { ...term, values: term.values.map((operand) => hashOf(operand, inputs)) };
  });
}

/** What a condition tells about its rows: one row, or one for each value of its first list. */
export function rowsNamedBy(condition: Condition): readonly Row[] {
  const keys = condition.filter(isValueTerm).filter(({ kind, values }) => kind === 'one of' && !values.includes(unknownHash));
  const common = new Map<string, ValueHash>();
  for (const { column, values } of keys) if (values.length === 1) common.set(column, values[0]);
  const list = keys.find(({ values }) => values.length > 1);
  return list === undefined ? [common] : list.values.map((value) => new Map(common).set(list.column, value));
}

export function meets(row: Row, condition: Condition, knowledge: Knowledge): Answer {
  let answer: Answer = 'yes';
  for (const term of condition) {
    const ofTerm = meetsTerm(row, term, knowledge);
    if (ofTerm === 'no') return 'no';
    if (ofTerm === 'perhaps') answer = 'perhaps';
  }
  return answer;
}

/** Whether at least one of the answers is yes. */
export function anyOf(answers: readonly Answer[]): Answer {
  if (answers.includes('yes')) return 'yes';
  return answers.includes('perhaps') ? 'perhaps' : 'no';
}

export function meetsTerm(row: Row, term: Term<ValueHash>, knowledge: Knowledge): Answer {
  let answer: Answer = 'perhaps';
  if (term.kind === 'either') answer = anyOf(term.branches.map((branch) => meets(row, branch, knowledge)));
  else if (isValueTerm(term)) answer = hasValue(row, term, knowledge);
  return answer === 'perhaps' && knowledge.met.some((each) => isSameTerm(each, term)) ? 'yes' : answer;
}

function hasValue(row: Row, { kind, column, values }: ValueTerm<ValueHash>, { changing }: Knowledge): Answer {
  const value = row.get(column);
  if (value === undefined) return 'perhaps';
  const isListed = values.includes(value);
  if (!isListed && values.includes(unknownHash)) return 'perhaps';
  // Servers disagree on whether null differs from a value.
  if (!isListed && kind === 'none of' && value === nullHash) return 'perhaps';
  if (isListed === (kind === 'one of')) return 'yes';
  return hasColumn(changing, column) ? 'perhaps' : 'no';
}

/** Two equal subqueries can find different rows, as those of two workers of a queue do. */
function isSameTerm(a: Term<ValueHash>, b: Term<ValueHash>): boolean {
  if (a.kind !== b.kind) return false;
  return isComparable(a) && JSON.stringify(a) === JSON.stringify(b);
}

function isComparable(term: Term<ValueHash>): boolean {
  if (term.kind === 'either') return term.branches.flat().every(isComparable);
  return term.kind !== 'subquery' && term.kind !== 'join' && !term.values.includes(unknownHash);
}
