// The commands that collapse, pin and hide rows.

import type { Row } from '../../../src/layout/geometry.ts';
import { t } from '../../../src/text/translate.ts';
import { selectedRowOf } from '../../state/viewState.ts';
import type { TimelineContext } from '../lanes/timelineArea.ts';

type RowCommand = 'toggleCollapsed' | 'oneTaskPerRow' | 'pin' | 'hideIdle';

export function rowCommands(context: TimelineContext): Record<RowCommand, () => void> {
  const { store, rowControl, announcer, onError } = context;
  return {
    toggleCollapsed: () => withRow(context, ({ key }) => rowControl.toggleCollapsed(key)),
    oneTaskPerRow: () => withRow(context, (row) => rowControl.expandCalls(row)),
    pin: () => withRow(context, (row) => togglePinned(context, row)),
    hideIdle: () =>
      void rowControl
        .toggleIdle()
        .then(() => announcer.announce(store.get().rowOptions.hideIdle ? t('Idle lanes hidden') : t('All lanes visible')), onError),
  };
}

/** Acts on the row whose label has the focus, or else on that of the selection. */
function withRow({ store, lanes, announcer, onError }: TimelineContext, act: (row: Row) => Promise<void>): void {
  const { rows } = store.get();
  const at = Number(lanes.element.querySelector<HTMLElement>('.row:focus-within')?.dataset.row ?? selectedRowOf(store.get()));
  if (at in rows) act(rows[at - rows[at].rowInGroup]).catch(onError);
  else announcer.showToast(t('Select a lane first'));
}

async function togglePinned({ store, rowControl, announcer }: TimelineContext, { key, label }: Row): Promise<void> {
  await rowControl.togglePinned(key);
  announcer.announce(store.get().rowOptions.pinned.includes(key) ? t('Pinned {0}', label) : t('Unpinned {0}', label));
}
