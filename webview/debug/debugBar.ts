// The bar above a debugged timeline: the stopped task with its call stack beyond `await`, and the button that adds a breakpoint.

import { shortLocation } from '../../src/model/trace/sourceLocation.ts';
import type { AsyncFrame, Phrase } from '../../src/protocol/timelineSource.ts';
import { t } from '../../src/text/translate.ts';
import { button, element } from '../dom/element.ts';
import { icon } from '../dom/icons.ts';
import { type LinkActions, phraseNodes } from '../panels/phrases.ts';
import type { FocusedTask } from './findFocus.ts';

export interface DebugBar {
  readonly element: HTMLElement;
  showText(text: string): void;
  showStack(found: FocusedTask): void;
}

export function createDebugBar(links: LinkActions, addBreakpoint: () => void): DebugBar {
  const stack = element('ol', { 'aria-label': t('Async call stack') });
  const attributes = { title: t('Add a breakpoint for the selection (B)'), 'aria-keyshortcuts': 'B' };
  const add = button(attributes, addBreakpoint, icon('breakpoint'), t('Breakpoint…'));
  const show = (items: readonly Phrase[][]): void =>
    stack.replaceChildren(...items.map((phrases) => element('li', {}, ...phraseNodes(phrases, links))));
  return {
    element: element('section', { class: 'debug-bar', 'aria-label': t('Debugger'), hidden: true }, stack, add),
    showText: (text) => show([[{ text }]]),
    showStack: ({ task, title, callers }) =>
      show([
        [{ text: `${task.kind === 'task' ? t('Paused in') : t('Paused after')} ` }, { text: title, select: task }],
        ...callers.flatMap(describeCaller),
      ]),
  };
}

/** Omits tasks outside of user code. */
function describeCaller({ relation, name, source, select }: AsyncFrame): Phrase[][] {
  if (source === null) return [];
  const verb = relation === 'awaiter' ? t('awaited by') : t('created by');
  return [[{ text: `${verb} ` }, { text: name, select }, { text: ` ${shortLocation(source)}`, source }]];
}
