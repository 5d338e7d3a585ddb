// Says which names of `--name-field`, `--message-fields`, `--node-state` and `--instances` have matched nothing in a run.

import type { ChosenFields } from '../../model/contract/chosenFields.ts';
import type { RunManifest } from '../../model/contract/launch.ts';
import { forAudience } from '../../model/texts/audience.ts';
import { suggest } from '../../model/texts/suggest.ts';
import { maxSeenFields } from '../../model/trace/nodes.ts';
import { autoInstances } from '../../model/trace/survey.ts';
import type { KnownThread } from '../processes/processes.ts';

/** One sentence or two for each name. None while the run goes on, or if the records that would show a match may be missing. */
export function describeUnmatchedFields(
  { ended, excerpt, expired, adopted }: RunManifest,
  threads: readonly KnownThread[],
): readonly string[] {
  if (ended === undefined || excerpt !== undefined || expired !== undefined) return [];
  const replays = threads.map(({ replay }) => replay);
  if (replays.some(({ gaps }) => gaps.byReason.size > 0 || gaps.open !== null)) return [];
  const seen = [...new Set(replays.flatMap(({ node }) => [...node.messageFields]))];
  const values = new Set(replays.flatMap(({ messages, node }) => [...messages.names.valueFields, ...node.inner.valueFields]));
  const followed = new Set(replays.flatMap(({ node }) => [...node.followed]));
  const hint = (name: string): string => {
    const similar = suggest(
      name,
      seen.filter((each) => each !== name),
    );
    return similar === null ? '' : ` Did you mean ${similar}?`;
  };
  const hosts = replays.filter(({ node }) => node.inner.instances.size > 0);
  const hasSeenAll = replays.every(({ node }) => node.messageFields.size < maxSeenFields);
  const chosen = (option: keyof ChosenFields): readonly string[] => [...new Set(replays.flatMap(({ node }) => [...node.chosen[option]]))];
  const [[nameField], valueFields, stateFields] = [chosen('nameField'), chosen('valueFields'), chosen('stateFields')];
  return [
    ...(nameField !== undefined && hasSeenAll && !seen.includes(nameField)
      ? [
          forAudience({
            terminal: `--name-field ${nameField} matched nothing: this field was not found in any message.${hint(nameField)}`,
            editor: `The field ${nameField} matched nothing: this field was not found in any message.${hint(nameField)}`,
          }),
        ]
      : []),
    ...valueFields
      .filter((name) => !values.has(name))
      .map((name) =>
        forAudience({
          terminal: `--message-fields ${name} matched nothing: no number, flag or short text was found in such a field of a message.${hint(name)}`,
          editor: `The field ${name} matched nothing: no number, flag or short text was found in such a field of a message.${hint(name)}`,
        }),
      ),
    ...chosen('instances')
      .filter(
        (name, _, { length }) => !replays.some(({ node }) => node.inner.matched.has(name)) && (name !== autoInstances || length === 1),
      )
      .map((name) =>
        name === autoInstances
          ? describeNoNodes(adopted !== undefined)
          : forAudience({
              terminal: `--instances ${name} matched nothing: no class or function of this name ran in your code. For one of a package, add --include. To search for the nodes, use --instances auto.`,
              editor: `The choice of instances ${name} matched nothing: no class or function of this name ran in your code. In Record More…, select its package, or select Instances as nodes to search for the nodes.`,
            }),
      ),
    ...(hosts.length > 0 &&
    hosts.every(({ node, messages }) => !node.inner.hasDeliveries && messages.length === 0 && node.mentioned.size === 0)
      ? [
          forAudience({
            terminal: `--instances ${chosen('instances').join()} made nodes, but no message to one of them was seen. If your nodes are plain data that functions take and return, add annotations to show them.`,
            editor: `The choice of instances ${chosen('instances').join()} made nodes, but no message to one of them was seen. If your nodes are plain data that functions take and return, add annotations to show them.`,
          }),
        ]
      : []),
    ...stateFields
      .filter((name) => !followed.has(name.slice(name.indexOf('.') + 1)))
      .map((name) =>
        forAudience({
          terminal: `--node-state ${name} matched nothing: no assignment to a variable or field of this name was recorded.`,
          editor: `The state ${name} matched nothing: no assignment to a variable or field of this name was recorded.`,
        }),
      ),
  ];
}

function describeNoNodes(isAdopted: boolean): string {
  return isAdopted
    ? forAudience({
        terminal: '--instances auto has to start the program twice, so it needs "trace-concurrency run". Name a class instead.',
        editor: 'The search for instances has to start the program twice, so it needs Run with Timeline. Name a class instead.',
      })
    : forAudience({
        terminal:
          "--instances auto saw no class or factory whose instances exchange messages in its first run, which has no input. If you know one, use --instances NAME. It can't see an object literal, unless a named function creates one for each node.",
        editor:
          "The search for instances saw no class or factory whose instances exchange messages in its first run, which has no input. If you know one, choose Show Instances as Nodes on it. It can't see an object literal, unless a named function creates one for each node.",
      });
}
