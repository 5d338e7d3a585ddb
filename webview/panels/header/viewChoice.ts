// The switch of the header that chooses the view.

import { t, translatable } from '../../../src/text/translate.ts';
import { button, element } from '../../dom/element.ts';
import { type Command, type CommandId, withKey } from '../../input/commands.ts';
import { type ViewName, viewOfRows } from '../../state/viewState.ts';
import type { ViewContext } from '../viewContext.ts';

interface Choice {
  readonly label: string;
  /** When to pick it. */
  readonly purpose: string;
  /** The command whose key leads to this choice and back. */
  readonly command: CommandId;
}

const choices: Readonly<Record<ViewName, Choice>> = {
  lanes: {
    label: translatable('Lanes'),
    purpose: translatable('A lane for each call, request or test. Use it to follow what one of them did'),
    command: 'swimLanes',
  },
  overview: {
    label: translatable('Overview'),
    purpose: translatable('A row for each thread and function. Use it to see what kept a large run busy'),
    command: 'swimLanes',
  },
  messages: {
    label: translatable('Messages'),
    purpose: translatable('A line for each process or worker. Use it to see who sent what to whom'),
    command: 'messages',
  },
};

export interface ViewChoice {
  readonly element: HTMLElement;
  showMessagesShown(isShown: boolean): void;
}

export function createViewChoice(
  { store, ownLanes, onError }: ViewContext,
  commands: readonly Command[],
  run: (id: CommandId) => void,
): ViewChoice {
  let isInMessages = false;
  const shownView = (): ViewName => (isInMessages ? 'messages' : viewOfRows(store.get()));

  async function choose(view: ViewName): Promise<void> {
    if (view === shownView()) return;
    if (view === 'messages' || shownView() === 'messages') run('messages');
    if (view === shownView()) return;
    if (store.get().rowOptions.subject !== undefined) await ownLanes.leave();
    if (view === shownView()) store.update({ chosenView: view });
    else run('swimLanes');
  }

  const views = Object.keys(choices) as ViewName[];
  const buttons = views.map((view) => {
    const { label, purpose, command } = choices[view];
    return button({ class: 'outlined', title: withKey(t(purpose), command, commands) }, () => void choose(view).catch(onError), t(label));
  });
  const show = (): void => {
    for (const [at, view] of views.entries()) buttons[at].ariaPressed = String(view === shownView());
  };
  store.subscribe((now, before) => now.rows !== before.rows && show());
  show();
  return {
    element: element('div', { class: 'views segments', role: 'group', 'aria-label': t('Views') }, ...buttons),
    showMessagesShown(isShown) {
      isInMessages = isShown;
      show();
    },
  };
}
