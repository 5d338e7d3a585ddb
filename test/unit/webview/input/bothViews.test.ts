// The keys of the timeline and of the Messages view, taken together.

import { expect, it } from 'vitest';
import { commands } from '../../../../webview/input/commands.ts';
import { diagramKeys } from '../../../../webview/messages/diagramKeys.ts';

it('a key has one meaning in the timeline and the Messages view', () => {
  const uses = [...commands, ...diagramKeys].flatMap(({ id, keys }) => keys.map((key) => ({ id, key })));
  const meanings = Array.from(
    Map.groupBy(uses, ({ key }) => key),
    ([key, same]) => ({ key, ids: [...new Set(same.map(({ id }) => id))] }),
  );
  expect(meanings.filter(({ ids }) => ids.length > 1)).toEqual([]);
});
