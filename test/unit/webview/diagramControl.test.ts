// The selection of the Messages view, while answers about the diagram are on their way.

import { expect, it } from 'vitest';
import { DiagramControl } from '../../../webview/messages/diagramControl.ts';

function controlOf(source) {
  return new DiagramControl(
    source,
    () => 20,
    () => false,
    expect.unreachable,
  );
}

it('a selection that is cleared while the view loads does not come back', async () => {
  const [asked, answered] = [Promise.withResolvers(), Promise.withResolvers()];
  const focus = { x: 1, point: 1, event: 1 };
  const source = {
    diagram: async () => ({
      axis: 'logical',
      fromX: 0,
      toX: 4,
      content: { fromX: 0, toX: 4 },
      violations: [],
      invariants: [{ isViolated: true, items: [] }],
    }),
    diagramSlice: async (_, range) => ({ ...range, density: null, dots: [], folds: [] }),
    diagramFocus: async () => focus,
  };
  const control = controlOf(source);
  await control.reload();
  expect(control.store.get().focus).toBe(focus);

  source.diagramFocus = () => {
    asked.resolve();
    return answered.promise;
  };
  control.refit();
  await asked.promise;
  control.clearSelection();
  answered.resolve(focus);
  await control.reload();
  expect(control.store.get().focus).toBeNull();
});

it('finds an event in the part of a large trace that is still being read', async () => {
  const rest = Promise.withResolvers();
  const focus = { x: 1, point: 1, event: 1 };
  let [isRead, isArranged] = [false, false];
  const source = {
    whenComplete: () => rest.promise,
    async diagram() {
      isArranged = isRead;
      return { axis: 'logical', fromX: 0, toX: 4, content: { fromX: 0, toX: 4 }, violations: [], invariants: [], isPartial: !isRead };
    },
    diagramSlice: async (_, range) => ({ ...range, density: null, dots: [], folds: [] }),
    diagramFocus: async (_, { text }) => (isArranged && text === 'term 2' ? focus : null),
  };
  const control = controlOf(source);
  await control.reload();

  const found = control.find('term 2');
  await control.reload();
  isRead = true;
  rest.resolve(true);
  expect(await found).toBe(true);
  expect(control.store.get().focus).toBe(focus);
  expect(await control.find('term 3')).toBe(false);
});

it('a long simulated run opens at its failure, and not at its first fault', async () => {
  const whole = { fromX: 0, toX: 500 };
  const diagram = { ...whole, axis: 'logical', content: whole, startX: 30, violations: [{ x: 400 }], invariants: [] };
  const control = controlOf({
    diagram: async () => ({ ...diagram, simulation: { faults: [{ fromX: 30 }] } }),
    diagramSlice: async (_, range) => ({ ...range, density: null, dots: [], folds: [] }),
  });
  await control.reload();
  expect(control.store.get().range).toEqual({ fromX: 385, toX: 405 });
});
