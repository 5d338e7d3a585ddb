// The keys of the Messages view. A key that the timeline also uses must run the command with the same id here.

import { translatable } from '../../src/text/translate.ts';
import type { Command } from '../input/commands.ts';

export type DiagramCommandId =
  | 'next'
  | 'previous'
  | 'above'
  | 'below'
  | 'cause'
  | 'effect'
  | 'play'
  | 'reveal'
  | 'messages'
  | 'fold'
  | 'output'
  | 'clocks'
  | 'axis'
  | 'zoomIn'
  | 'zoomOut'
  | 'panLeft'
  | 'panRight'
  | 'pageLeft'
  | 'pageRight'
  | 'fitAll'
  | 'follow'
  | 'search'
  | 'clear'
  | 'legend'
  | 'help';

interface DiagramKeys extends Pick<Command, 'title' | 'keys' | 'scope'> {
  readonly id: DiagramCommandId;
}

/** The scope `timeline` means that the diagram must have the focus. */
export const diagramKeys: readonly DiagramKeys[] = [
  { id: 'next', title: translatable('Next event'), keys: ['ArrowRight'], scope: 'timeline' },
  { id: 'previous', title: translatable('Previous event'), keys: ['ArrowLeft'], scope: 'timeline' },
  { id: 'above', title: translatable('Nearest item in the row above'), keys: ['ArrowUp'], scope: 'timeline' },
  { id: 'below', title: translatable('Nearest item in the row below'), keys: ['ArrowDown'], scope: 'timeline' },
  { id: 'cause', title: translatable('Go to cause'), keys: ['['], scope: 'page' },
  { id: 'effect', title: translatable('Go to effect'), keys: [']'], scope: 'page' },
  { id: 'play', title: translatable('Play or pause'), keys: ['Shift+p'], scope: 'page' },
  { id: 'reveal', title: translatable('Go to source'), keys: ['Enter'], scope: 'timeline' },
  { id: 'messages', title: translatable('Switch between timeline and messages'), keys: ['t', 'Shift+t'], scope: 'page' },
  { id: 'fold', title: translatable('Fold or unfold routine messages'), keys: ['Shift+f'], scope: 'page' },
  { id: 'output', title: translatable('Show or hide what the nodes print'), keys: ['Shift+o'], scope: 'page' },
  { id: 'clocks', title: translatable('Show or hide the vector clock of each event'), keys: ['Shift+v'], scope: 'page' },
  { id: 'axis', title: translatable('Switch between logical and real time'), keys: ['Shift+r'], scope: 'page' },
  { id: 'zoomIn', title: translatable('Zoom in'), keys: ['w', '+', '='], scope: 'page' },
  { id: 'zoomOut', title: translatable('Zoom out'), keys: ['s', '-'], scope: 'page' },
  { id: 'panLeft', title: translatable('Pan left'), keys: ['a'], scope: 'page' },
  { id: 'panRight', title: translatable('Pan right'), keys: ['d'], scope: 'page' },
  { id: 'pageLeft', title: translatable('Pan left by one screen'), keys: ['Shift+a'], scope: 'page' },
  { id: 'pageRight', title: translatable('Pan right by one screen'), keys: ['Shift+d'], scope: 'page' },
  { id: 'fitAll', title: translatable('Show the whole run'), keys: ['0'], scope: 'page' },
  { id: 'follow', title: translatable('Follow the latest events'), keys: ['g'], scope: 'page' },
  { id: 'search', title: translatable('Search'), keys: ['/', 'Mod+f'], scope: 'page' },
  { id: 'clear', title: translatable('Clear the selection'), keys: ['Escape'], scope: 'page' },
  { id: 'legend', title: translatable('Legend'), keys: ['l'], scope: 'page' },
  { id: 'help', title: translatable('Keyboard shortcuts'), keys: ['?'], scope: 'page' },
];
