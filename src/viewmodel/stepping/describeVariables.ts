// The texts of scopes and variables in a recording. A value that is not certain says why.

import { currentPreview, membersOf } from '../../analysis/stepping/currentPreview.ts';
import type { Doubt, Moment, NamedValue } from '../../analysis/stepping/moment.ts';
import { ObjectState } from '../../analysis/stepping/objectState.ts';
import { lookUp, parsePath } from '../../analysis/stepping/paths.ts';
import { type Scope, scopesAt } from '../../analysis/stepping/scopes.ts';
import { cleanText } from '../../model/texts/cleanText.ts';
import { shortLocation } from '../../model/trace/sourceLocation.ts';
import type { ValueIndex } from '../../model/trace/values.ts';
import type { RecordedObject, RecordedScope, RecordedVariable } from '../../protocol/steppingSource.ts';
import { t, translatable } from '../../text/translate.ts';

/** A large object must not make the answer to the debugger large. */
const maxMembers = 1000;

const doubtTexts: Readonly<Record<Doubt, string>> = {
  old: translatable('last seen as {0} at {1}'),
  outside: translatable('unknown (changed without a record), was {0} at {1}'),
  moved: translatable('unknown (changed since), was {0} at {1}'),
  missed: translatable('unknown (code ran without records), was {0} at {1}'),
  gap: translatable('unknown (gap in the recording), was {0} at {1}'),
};

const scopeTitles: Readonly<Record<Scope['kind'], string>> = {
  local: translatable('Local: {0}'),
  closure: translatable('Closure: {0}'),
  module: translatable('Module'),
  outside: translatable('Imports and globals'),
};

/** A debugger opens only the first scope, so that one also lists the outer variables that the function uses. */
export function describeScopes(moment: Moment, row: ValueIndex): readonly RecordedScope[] {
  const [own, ...outer] = scopesAt(moment, row);
  const used = usedOuterVariables(moment, row, own, outer);
  const first = {
    name: used.length === 0 ? t(scopeTitles[own.kind], own.name) : t('Used in {0}', own.name),
    variables: [...resultAt(moment, row), ...own.variables, ...used],
  };
  const others = outer.map(({ kind, name, variables }) => ({ name: t(scopeTitles[kind], name), variables }));
  return [first, ...others.filter(({ variables }) => variables.length > 0)].map(({ name, variables }) => ({
    name,
    variables: variables.map((value) => describe(moment, value)),
  }));
}

/** Without functions, and without those that an inner variable of the same name hides. */
function usedOuterVariables({ log }: Moment, row: ValueIndex, own: Scope, outer: readonly Scope[]): readonly NamedValue[] {
  const uses = log.spotOf(row).siblings.filter(({ role }) => role === 'variable' || role === 'setVariable');
  const visible = [own, ...outer.filter(({ kind }) => kind !== 'outside')].flatMap(({ variables }) => variables);
  const used = uses.flatMap(({ key, block }) => {
    const found = visible.find(({ name }) => name === key);
    return found !== undefined && log.spotOf(found.row).block === block ? found : [];
  });
  return [...new Set(used)].filter((value) => !own.variables.includes(value) && log.shapeOf(value.row) !== 'function');
}

function resultAt({ log }: Moment, at: ValueIndex): readonly NamedValue[] {
  const row = log.spotOf(at).role === 'exit' ? log.resultOf(log.rows.frame[at]) : -1;
  if (row < 0) return [];
  return [{ name: log.spotOf(row).use === 'thrown' ? t('Thrown value') : t('Return value'), row, part: null, doubt: null, place: null }];
}

export function describeMembers(moment: Moment, object: RecordedObject): readonly RecordedVariable[] {
  const state = new ObjectState(moment, object);
  const members = membersOf(state, maxMembers).map((member) => describe(moment, member));
  const isWhole = state.isComplete && state.doubt === null && members.length < maxMembers;
  return isWhole ? members : [...members, { name: '…', text: t('may have further members'), object: null, place: null }];
}

/** @throws Error with a sentence for the user */
export function describePath(moment: Moment, row: ValueIndex, expression: string): RecordedVariable {
  const path = parsePath(expression.trim());
  if (path === null) throw new Error(t('Code can’t be evaluated in a recording. Enter a name or a path, such as order.items[0].'));
  const value = lookUp(moment, row, path);
  if (value === null) throw new Error(t('No value is recorded here.'));
  return describe(moment, value);
}

function describe(moment: Moment, value: NamedValue): RecordedVariable {
  const { text, doubt, row, hasMembers } = currentPreview(moment, value);
  return {
    name: cleanText(value.name),
    text: cleanText(doubt === null ? text : t(doubtTexts[doubt], text, shortLocation(moment.log.locationOf(row)))),
    object: hasMembers ? { row: value.row, part: value.part } : null,
    place: value.place,
  };
}
