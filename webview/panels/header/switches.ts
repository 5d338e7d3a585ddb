// The two switches of the header: one chooses the view, and one the axis.

import { t, translatable } from '../../../src/text/translate.ts';
import { button, element } from '../../dom/element.ts';
import { type Command, type CommandId, tooltipOf } from '../../input/commands.ts';
import { pictureOf, type ViewName, viewOfRows } from '../../state/viewState.ts';
import type { ViewContext } from '../viewContext.ts';

type Axis = 'logical' | 'real';

interface Choice {
  readonly label: string;
  /** The command whose key leads to this choice and back. */
  readonly command: CommandId;
}

const viewChoices: Readonly<Record<ViewName, Choice>> = {
  lanes: { label: translatable('Lanes'), command: 'swimLanes' },
  overview: { label: translatable('Overview'), command: 'swimLanes' },
  messages: { label: translatable('Messages'), command: 'messages' },
};

const axisChoices: Readonly<Record<Axis, Choice>> = {
  logical: { label: translatable('Steps'), command: 'axis' },
  real: { label: translatable('Time'), command: 'axis' },
};

export interface Switches {
  readonly elements: readonly HTMLElement[];
  /** @param axis - of the Messages view; null while that is not shown */
  showMessages(axis: Axis | null): void;
}

export function createSwitches(
  { store, ownLanes, onError }: ViewContext,
  commands: readonly Command[],
  run: (id: CommandId) => void,
): Switches {
  let axisOfMessages: Axis | null = null;
  const shownView = (): ViewName => (axisOfMessages === null ? viewOfRows(store.get()) : 'messages');
  const shownAxis = (): Axis => axisOfMessages ?? (pictureOf(store.get()) === undefined ? 'real' : 'logical');

  async function chooseView(view: ViewName): Promise<void> {
    if (view === shownView()) return;
    if (view === 'messages' || shownView() === 'messages') run('messages');
    if (view === shownView()) return;
    if (store.get().rowOptions.subject !== undefined) await ownLanes.leave();
    if (view === shownView()) store.update({ chosenView: view });
    else run('swimLanes');
  }
  function chooseAxis(axis: Axis): void {
    if (axis !== shownAxis()) run('axis');
  }

  const views = createSwitch('views', t('Views'), viewChoices, commands, (view) => void chooseView(view).catch(onError));
  const axes = createSwitch('axes', t('Axis'), axisChoices, commands, chooseAxis);
  const show = (): void => {
    views.show(shownView());
    axes.show(shownAxis());
  };
  store.subscribe((now, before) => now.rows !== before.rows && show());
  show();
  return {
    elements: [views.element, axes.element],
    showMessages(axis) {
      axisOfMessages = axis;
      show();
    },
  };
}

interface Switch<Name> {
  readonly element: HTMLElement;
  show(chosen: Name): void;
}

function createSwitch<Name extends string>(
  className: string,
  title: string,
  choices: Readonly<Record<Name, Choice>>,
  commands: readonly Command[],
  choose: (name: Name) => void,
): Switch<Name> {
  const names = Object.keys(choices) as Name[];
  const buttons = names.map((name) => {
    const { label, command } = choices[name];
    return button({ class: 'outlined', title: tooltipOf(command, commands) }, () => choose(name), t(label));
  });
  return {
    element: element('div', { class: `${className} segments`, role: 'group', 'aria-label': title }, ...buttons),
    show(chosen) {
      for (const [at, name] of names.entries()) buttons[at].ariaPressed = String(name === chosen);
    },
  };
}
