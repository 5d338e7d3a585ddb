// Says why the verdict on a search or a run means less than it seems to. A pass is shown as good only if there is no such doubt.

import { hostId } from '../../model/schedule/innerNodes.ts';
import { type TranslatableText, translatableText } from '../../model/texts/translatableText.ts';
import { describeAbsentFields } from '../../model/trace/fieldsRead.ts';
import { describeUnknownReads } from '../../model/trace/unknownStates.ts';
import { type Expectation, keyOfField, parseExpectation } from './expectations.ts';
import { type NodeEvidence, namesWithout } from './nodeEvidence.ts';
import type { ClusterRun } from './simulation.ts';

interface Checked {
  /** The texts of `--expect`. */
  readonly expectations: readonly string[];
  /** The file of `--invariants`, which reads the variables of `--node-state`. */
  readonly invariants: string | null;
  readonly fields: { readonly stateFields?: readonly string[] };
}

interface Evidence
  extends Pick<ClusterRun, 'failure' | 'values' | 'isEndJudged'>,
    Partial<Pick<ClusterRun, 'fieldsRead' | 'violatedWithEnded' | 'unknownReads'>> {
  readonly events: ReadonlyMap<string, unknown>;
  readonly nodes?: readonly NodeEvidence[];
  /** Only for a search: how often a fault has hit something. */
  readonly hits?: number;
}

const maxListed = 8;

/** After a failure, only the invariant that has failed matters. */
export function doubtsOf({ expectations, invariants, fields }: Checked, evidence: Evidence): readonly TranslatableText[] {
  const { failure, values } = evidence;
  const ofExpectations = expectations
    .map((text) => parseExpectation(text)!)
    .filter(({ name }) => failure === null || (failure.kind === 'invariant' && failure.detail === name))
    .flatMap((expectation) => doubtsOfOne(expectation, evidence));
  if (failure !== null) return ofExpectations;
  const ofFile = invariants === null ? [] : unreadFields({ fields: fields.stateFields ?? [] }, values);
  const isBlind = invariants !== null && values.size === 0 && ofFile.length === 0;
  const blind = isBlind ? [translatableText('No node has a state, so the invariants have checked nothing.')] : [];
  const needed = [...expectations.flatMap((text) => parseExpectation(text)!.fields.map(keyOfField)), ...(evidence.fieldsRead ?? [])];
  const all = [
    ...doubtsOfNetwork(evidence),
    ...[...(evidence.unknownReads ?? [])].map(([name, read]) => describeUnknownReads(name, read)),
    ...ofExpectations,
    ...ofFile,
    ...blind,
    ...(invariants === null ? [] : doubtsOfValues(fields.stateFields ?? [], evidence)),
    ...needed.flatMap((field) => doubtsOfNodes(field, evidence)),
    ...doubtsOfStates(fields.stateFields ?? [], evidence),
  ];
  return [...new Map(all.map((doubt) => [JSON.stringify(doubt), doubt])).values()];
}

/** A field in `followed` that no node has had is left to {@link unreadFields}. */
function doubtsOfStates(followed: readonly string[], { values, fieldsRead, violatedWithEnded }: Evidence): readonly TranslatableText[] {
  const absent = [...(fieldsRead ?? [])].filter((name) => !values.has(name) && !followed.map(keyOfField).includes(name));
  const ofEnded = [...(violatedWithEnded ?? [])].map((name) =>
    translatableText('"{0}" held only because the node with one of these values had exited before another node got the other value.', name),
  );
  return [...(absent.length === 0 ? [] : [describeAbsentFields(absent)]), ...ofEnded];
}

/** All fields count if the invariants were seen to read none, as when they clone the states. */
function doubtsOfValues(followed: readonly string[], { values, fieldsRead }: Evidence): readonly TranslatableText[] {
  return [...values].flatMap(([field, seen]) => {
    const isUnused = fieldsRead === undefined || (fieldsRead.size > 0 && !fieldsRead.has(field));
    const isReportedAsUnread = seen.has('?') && followed.map(keyOfField).includes(field);
    return isUnused || isReportedAsUnread ? [] : doubtsOfConstant(field, [...seen]);
  });
}

/** A field with a single value may be a constant that only shares its name with the state. */
function doubtsOfConstant(field: string, seen: readonly string[]): readonly TranslatableText[] {
  return seen.length === 1 ? [translatableText('{0} was always {1}.', field, seen[0]!)] : [];
}

function doubtsOfNodes(field: string, { nodes = [] }: Evidence): readonly TranslatableText[] {
  const names = namesWithout(field, nodes);
  if (names.length === 0) return [];
  return [
    translatableText(
      '{0} was not seen in these nodes, so it was not checked there: {1}. If they have it, name the class or the variable of its object too, as in Node.{0} or me.{0}.',
      field,
      listOf(names),
    ),
  ];
}

function listOf(texts: readonly string[]): string {
  return [...texts.slice(0, maxListed), ...(texts.length > maxListed ? ['…'] : [])].join(', ');
}

function doubtsOfNetwork({ events, hits, nodes = [] }: Evidence): readonly TranslatableText[] {
  const hasInner = nodes.some(({ id }) => id !== hostId(id));
  if (![...events.keys()].some((event) => event.startsWith('send ')))
    return [
      hasInner
        ? translatableText('The nodes sent no message that a fault can affect, so their behavior as a cluster was not tested.')
        : translatableText('The nodes sent no message, so their behavior as a cluster was not tested.'),
    ];
  return hits === 0 ? [translatableText('No fault affected a message or a node, so the search has no result yet. Allow more runs.')] : [];
}

/** One for each field that can't be read, so that its invariant has checked nothing. */
export function unreadFields({ fields }: Pick<Expectation, 'fields'>, values: Evidence['values']): readonly TranslatableText[] {
  return fields.flatMap((name) => {
    const seen = values.get(keyOfField(name));
    if (seen === undefined)
      return translatableText(
        'No assignment to {0} was recorded. Check its spelling. If only a constructor assigns to it, or if its object is local or one of several, name the class or the variable too, as in Node.{1} or me.{1}. A field in a package or behind an index needs an annotation.',
        name,
        keyOfField(name),
      );
    if (!seen.has('?')) return [];
    return translatableText(
      '{0} has no single value in a node, because it is an object or several objects have it. If these objects are your nodes, add --instances with their class. Otherwise, name the class or the variable of its object too, as in Node.{1} or me.{1}, or publish it as an annotation.',
      name,
      keyOfField(name),
    );
  });
}

function doubtsOfOne(expectation: Expectation, { failure, values, isEndJudged }: Evidence): readonly TranslatableText[] {
  const unread = unreadFields(expectation, values);
  if (unread.length > 0) return unread;
  if (expectation.isFinal && !isEndJudged)
    return [translatableText('The run was stopped before its end, so "{0}" was not checked.', expectation.name)];
  return expectation.fields.map(keyOfField).flatMap((field) => {
    const seen = [...values.get(field)!];
    const listed = listOf(seen);
    const wanted = expectation.values.filter(([key]) => key === field).map(([, value]) => value);
    if (wanted.length === 0) return failure === null ? doubtsOfConstant(field, seen) : [];
    return wanted
      .filter((value) => !seen.includes(value))
      .map((value) => translatableText('No node has ever had {0}={1}. Its values were: {2}.', field, value, listed));
  });
}
