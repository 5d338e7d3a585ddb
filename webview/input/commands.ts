// The commands of both views with their default keys, shared by the keyboard, the toolbar and the list of shortcuts.

import { t, translatable } from '../../src/text/translate.ts';

export interface Command {
  readonly id: CommandId;
  /** In English; translated when it is shown. */
  readonly title: string;
  readonly group: 'Move' | 'Select' | 'View' | 'Search' | 'Messages';
  /** `Mod` is Ctrl, or Cmd on a Mac. */
  readonly keys: readonly string[];
}

/** Each view has its own action for these. */
const pictureCommands = [
  'zoomIn',
  'zoomOut',
  'panLeft',
  'panRight',
  'pageLeft',
  'pageRight',
  'fitAll',
  'follow',
  'previous',
  'next',
  'above',
  'below',
  'cause',
  'effect',
  'reveal',
  'clear',
  'panel',
  'legend',
  'search',
  'fold',
  'clocks',
  'axis',
  'play',
] as const;
/** These do the same in both views. */
const pageCommands = ['nextFinding', 'previousFinding', 'pause', 'lookCloser', 'messages', 'share', 'compare', 'theme', 'help'] as const;

export type DiagramCommandId = (typeof pictureCommands)[number] | 'output';

export type TimelineCommandId =
  | (typeof pictureCommands)[number]
  | (typeof pageCommands)[number]
  | 'fitSelection'
  | 'undo'
  | 'redo'
  | 'why'
  | 'order'
  | 'copy'
  | 'area'
  | 'areaLeft'
  | 'areaRight'
  | 'areaUp'
  | 'areaDown'
  | 'toggleCollapsed'
  | 'oneTaskPerRow'
  | 'pin'
  | 'hideIdle'
  | 'table'
  | 'ownLanes'
  | 'swimLanes'
  | 'measure'
  | 'note';

export type CommandId = TimelineCommandId | DiagramCommandId;

export function isPageCommand(id: CommandId): boolean {
  return pageCommands.some((each) => each === id);
}

export function isInBothViews(id: CommandId): boolean {
  return isPageCommand(id) || pictureCommands.some((each) => each === id);
}

export const commands: readonly Command[] = [
  { id: 'zoomIn', title: translatable('Zoom in'), group: 'Move', keys: ['w', '+', '='] },
  { id: 'zoomOut', title: translatable('Zoom out'), group: 'Move', keys: ['s', '-'] },
  { id: 'panLeft', title: translatable('Pan left'), group: 'Move', keys: ['a'] },
  { id: 'panRight', title: translatable('Pan right'), group: 'Move', keys: ['d'] },
  { id: 'pageLeft', title: translatable('Pan left by one screen'), group: 'Move', keys: ['Shift+a'] },
  { id: 'pageRight', title: translatable('Pan right by one screen'), group: 'Move', keys: ['Shift+d'] },
  { id: 'fitAll', title: translatable('Show the whole run'), group: 'Move', keys: ['0', 'Home'] },
  { id: 'fitSelection', title: translatable('Zoom to the selection'), group: 'Move', keys: ['f'] },
  { id: 'undo', title: translatable('Go back'), group: 'Move', keys: ['Mod+z', 'Alt+ArrowLeft'] },
  { id: 'redo', title: translatable('Go forward'), group: 'Move', keys: ['Mod+Shift+z', 'Mod+y', 'Alt+ArrowRight'] },
  { id: 'previous', title: translatable('Previous step, or item of the same task'), group: 'Select', keys: ['ArrowLeft'] },
  { id: 'next', title: translatable('Next step, or item of the same task'), group: 'Select', keys: ['ArrowRight'] },
  { id: 'above', title: translatable('Nearest item in the row above'), group: 'Select', keys: ['ArrowUp'] },
  { id: 'below', title: translatable('Nearest item in the row below'), group: 'Select', keys: ['ArrowDown'] },
  { id: 'cause', title: translatable('Go to cause'), group: 'Select', keys: ['['] },
  { id: 'effect', title: translatable('Go to effect'), group: 'Select', keys: [']'] },
  { id: 'nextFinding', title: translatable('Next finding'), group: 'Select', keys: ['n'] },
  { id: 'previousFinding', title: translatable('Previous finding'), group: 'Select', keys: ['Shift+n'] },
  { id: 'why', title: translatable('Where did this value come from?'), group: 'Select', keys: ['y'] },
  { id: 'order', title: translatable('Compare its order with another item'), group: 'Select', keys: ['o'] },
  { id: 'reveal', title: translatable('Go to source'), group: 'Select', keys: ['Enter'] },
  { id: 'copy', title: translatable('Copy details'), group: 'Select', keys: ['c'] },
  { id: 'area', title: translatable('Select an area'), group: 'Select', keys: ['r'] },
  { id: 'areaLeft', title: translatable('Move the end of the area left'), group: 'Select', keys: ['Shift+ArrowLeft'] },
  { id: 'areaRight', title: translatable('Move the end of the area right'), group: 'Select', keys: ['Shift+ArrowRight'] },
  { id: 'areaUp', title: translatable('Move the bottom of the area up'), group: 'Select', keys: ['Shift+ArrowUp'] },
  { id: 'areaDown', title: translatable('Move the bottom of the area down'), group: 'Select', keys: ['Shift+ArrowDown'] },
  { id: 'clear', title: translatable('Go back to all lanes, clear the selection, then the filter'), group: 'Select', keys: ['Escape'] },
  { id: 'toggleCollapsed', title: translatable('Expand or collapse the selected lane'), group: 'View', keys: ['x'] },
  { id: 'oneTaskPerRow', title: translatable('Show calls on tracks, or one per row'), group: 'View', keys: ['e'] },
  { id: 'pin', title: translatable('Pin or unpin the row'), group: 'View', keys: ['p'] },
  { id: 'hideIdle', title: translatable('Hide idle lanes'), group: 'View', keys: ['i'] },
  { id: 'follow', title: translatable('Follow the latest events'), group: 'Move', keys: ['g'] },
  { id: 'pause', title: translatable('Freeze the view while recording goes on'), group: 'View', keys: ['u'] },
  { id: 'lookCloser', title: translatable('Record in full detail for a few seconds'), group: 'View', keys: ['k'] },
  { id: 'panel', title: translatable('Show or hide the details'), group: 'View', keys: ['v'] },
  { id: 'table', title: translatable('Show or hide the table of requests'), group: 'View', keys: ['q'] },
  { id: 'ownLanes', title: translatable('Show only the selected request or test'), group: 'View', keys: ['z'] },
  { id: 'swimLanes', title: translatable('Switch between Lanes and Overview'), group: 'View', keys: ['h'] },
  { id: 'messages', title: translatable('Switch to Messages and back'), group: 'View', keys: ['t', 'Shift+t'] },
  { id: 'legend', title: translatable('Legend'), group: 'View', keys: ['l'] },
  { id: 'theme', title: translatable('Change theme'), group: 'View', keys: ['Shift+l'] },
  { id: 'measure', title: translatable('Measure between two points'), group: 'Select', keys: ['m'] },
  { id: 'note', title: translatable('Add a note'), group: 'Select', keys: ['Shift+m'] },
  { id: 'share', title: translatable('Export…'), group: 'View', keys: ['Shift+e'] },
  { id: 'compare', title: translatable('Compare traces…'), group: 'View', keys: ['Shift+c'] },
  { id: 'help', title: translatable('Keyboard shortcuts'), group: 'View', keys: ['?', 'F1'] },
  { id: 'search', title: translatable('Search'), group: 'Search', keys: ['/', 'Mod+f'] },
  { id: 'play', title: translatable('Play or pause'), group: 'Select', keys: ['Shift+p'] },
  { id: 'fold', title: translatable('Fold or unfold idle time or routine messages'), group: 'View', keys: ['Shift+f'] },
  { id: 'output', title: translatable('Show or hide what the nodes print'), group: 'Messages', keys: ['Shift+o'] },
  { id: 'clocks', title: translatable('Show or hide the vector clock of each event'), group: 'View', keys: ['Shift+v'] },
  { id: 'axis', title: translatable('Switch between Steps and Time'), group: 'View', keys: ['Shift+r'] },
];

export type KeyBindings = Readonly<Partial<Record<CommandId, readonly string[]>>>;

/** The commands with the given keys instead of the default ones. */
export function withBindings(bindings: KeyBindings): readonly Command[] {
  return commands.map((command) => ({ ...command, keys: bindings[command.id] ?? command.keys }));
}

/** The title of a command with its first key: `Legend (L)`. */
export function tooltipOf(wanted: CommandId, among: readonly Command[] = commands): string {
  return withKey(t(among.find(({ id }) => id === wanted)!.title), wanted, among);
}

/** Adds the first key of a command to a text. */
export function withKey(text: string, wanted: CommandId, among: readonly Command[]): string {
  const key = among.find(({ id }) => id === wanted)?.keys[0];
  return key === undefined ? text : `${text} (${keyLabel(key)})`;
}

const keyNames: Readonly<Record<string, string>> = {
  Mod: 'Ctrl',
  ArrowLeft: '←',
  ArrowRight: '→',
  ArrowUp: '↑',
  ArrowDown: '↓',
  Escape: 'Esc',
};

/** Formats a key for display: `Mod+Shift+z` → `Ctrl+Shift+Z`. */
export function keyLabel(key: string): string {
  if (key === '+') return key;
  return key
    .split('+')
    .map((part) => keyNames[part] ?? (part.length === 1 ? part.toUpperCase() : part))
    .join('+');
}
