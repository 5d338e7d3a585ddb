// The buttons below the name of each stopped thread: continue, step, and go to its line.

import type { LaneIndex } from '../../src/model/indexes.ts';
import { shortLocation } from '../../src/model/sourceLocation.ts';
import { type DebugStop, type StepAction, stepActions } from '../../src/protocol/debugMessages.ts';
import type { DebugRequest } from '../../src/protocol/editorMessages.ts';
import { t, translatable } from '../../src/text/translate.ts';
import { element } from '../dom/element.ts';
import { iconButton } from '../dom/icons.ts';
import { sourceLink } from '../panels/phrases.ts';
import type { ViewContext } from '../view/viewContext.ts';

const titles: Readonly<Record<StepAction, string>> = {
  continue: translatable('Continue'),
  stepOver: translatable('Step Over'),
  stepInto: translatable('Step Into'),
  stepOut: translatable('Step Out'),
};

export class ThreadControls {
  readonly element: HTMLElement = element('div', { class: 'thread-controls' });
  readonly #context: ViewContext;
  readonly #post: (request: DebugRequest) => void;
  /** The pid and thread id of each lane; empty while they are being fetched. */
  readonly #threads = new Map<LaneIndex, string>();
  #groups: readonly { readonly thread: string; readonly group: HTMLElement }[] = [];

  constructor(context: ViewContext, post: (request: DebugRequest) => void) {
    this.#context = context;
    this.#post = post;
    context.store.subscribe(() => this.#place());
  }

  show(stops: readonly DebugStop[]): void {
    this.#groups = stops.map((stop) => ({ thread: `${stop.position.pid} ${stop.position.threadId}`, group: this.#createGroup(stop) }));
    this.element.replaceChildren(...this.#groups.map(({ group }) => group));
    this.#place();
  }

  #createGroup({ sessionId, location }: DebugStop): HTMLElement {
    const buttons = stepActions.map((action) =>
      iconButton(action, t(titles[action]), () => this.#post({ kind: 'step', sessionId, action })),
    );
    return element(
      'div',
      { role: 'group' },
      ...buttons,
      location && sourceLink(location, this.#context.links.reveal, shortLocation(location)),
    );
  }

  #place(): void {
    const { rows, scrollTop } = this.#context.store.get();
    for (const { thread, group } of this.#groups) {
      const row = rows.findIndex(({ kind, key, lane }) => kind === 'thread' && key === lane && this.#threadOf(lane) === thread);
      group.hidden = row < 0;
      if (row < 0) continue;
      group.style.top = `${rows[row].y + rows[row].barTop + rows[row].barHeight / 2 - scrollTop}px`;
      // Tab can move the focus to a thread that is scrolled out of view.
      group.onkeyup = () => this.#context.navigation.scrollToRow(row);
      group.ariaLabel = t('Paused thread {0}', `${rows[row].label} (${rows[row].subtitle})`);
    }
  }

  #threadOf(lane: LaneIndex): string {
    const known = this.#threads.get(lane);
    if (known !== undefined) return known;
    this.#threads.set(lane, '');
    this.#context.source.addressOf({ kind: 'lane', index: lane }).then((address) => {
      this.#threads.set(lane, `${address?.pid} ${address?.threadId}`);
      this.#place();
    }, this.#context.onError);
    return '';
  }
}
