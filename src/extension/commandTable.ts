// The commands of the extension: their arguments, titles, menus and keys. `npm run docs` writes them to package.json. Long because it has a row for each.

import type { TestItem, Uri } from 'vscode';
import type { SourceLocation } from '../model/trace/sourceLocation.ts';
import type { StepRequest, Variation } from '../protocol/simulatedRuns.ts';
import type { RunNode } from './readRun.ts';

/** `group` is a group of a VS Code menu, such as `navigation@1`. */
type MenuItem = { readonly menu: string; readonly when: string; readonly group?: string };
type Keybinding = { readonly key: string; readonly mac?: string; readonly when: string };

/** How users reach a command. Conditions are `when` clauses of VS Code. */
interface Contribution {
  readonly title: string;
  /** The name of a codicon. */
  readonly icon?: string;
  readonly enablement?: string;
  /** When the Command Palette lists the command. Without it, never. */
  readonly palette?: string | true;
  readonly menus?: readonly MenuItem[];
  readonly key?: Keybinding;
}

interface Command<Arguments> {
  /** Absent if only code and links run the command. It then has no entry in package.json. */
  readonly contribution: Contribution | undefined;
  /** Only carries the type. */
  readonly arguments?: Arguments;
}

const command = <Arguments extends unknown[] = []>(contribution?: Contribution): Command<Arguments> => ({ contribution });

const all = (...conditions: string[]): string => conditions.join(' && ');
const trusted = 'isWorkspaceTrusted';
const trustedFolder = all(trusted, 'workspaceFolderCount > 0');
const onDisk = 'resourceScheme =~ /^(file|vscode-remote)$/';
const script = all(onDisk, String.raw`resourceExtname =~ /^\.[cm]?[jt]sx?$/`);
const source = all(script, String.raw`resourceFilename =~ /^(?!.*\.d\.[cm]?ts$)/`);
const runnable = all(trusted, source);
const testFile = all(trusted, script, String.raw`resourcePath =~ /\b(tests?|spec|__tests__)\b/`);
const scheduleFile = all(trusted, onDisk, String.raw`resourceFilename =~ /\.schedule\.json$/`);
const traceFile = 'resourceExtname == .ctrace';
const testItem = all(trusted, 'testing.testItemHasUri');
const inApp = all(trusted, 'traceConcurrency.fileIsInApp');
const inTimeline = 'activeCustomEditorId == traceConcurrency.timeline';
const inPanel = 'traceConcurrency.timelineInPanel';
const timelineOpen = 'traceConcurrency.timelineOpen';
const hasTrace = `!traceConcurrency.noTrace || ${timelineOpen}`;
const recording = 'traceConcurrency.recording';
const recordsTerminals = 'traceConcurrency.recordsTerminals';
const inRunsList = 'focusedView == traceConcurrency.runs && listFocus && !inputFocus';

/** The states of a row in the Runs view. */
const active = 'recording|paused';
const over = 'ended|stopped|failed|unfinished';

const itemsOf =
  (menu: string) =>
  (group: string, ...conditions: string[]): MenuItem => ({ menu, when: all(...conditions), group });
const runButton = itemsOf('editor/title/run');
const editorTitle = itemsOf('editor/title');
const editorMenu = itemsOf('editor/context');
const explorerMenu = itemsOf('explorer/context');
const viewTitle = (view: string, group: string, ...conditions: string[]): MenuItem =>
  itemsOf('view/title')(group, `view == traceConcurrency.${view}`, ...conditions);
const rowMenu = (view: string, group: string, ...conditions: string[]): MenuItem =>
  itemsOf('view/item/context')(group, `view == traceConcurrency.${view}`, ...conditions);
const runMenu = (states: string, group: string, ...conditions: string[]): MenuItem =>
  rowMenu('runs', group, `viewItem =~ /^run (${states})$/`, ...conditions);
const testMenus = ['testing/item/context', 'testing/item/gutter'].map((menu): MenuItem => ({ menu, when: testItem }));

function chord(key: string, ...conditions: string[]): Keybinding {
  return { key: `ctrl+k ${key}`, mac: `cmd+k ${key}`, when: all('traceConcurrency.hasChordKeys', ...conditions) };
}

/** A trace, or a row of the Runs view. */
type Run = Uri | RunNode;

/** By id, without the prefix `traceConcurrency.`. A user's key or another extension can pass other arguments than those declared here. */
export const commandTable = {
  // Starting a program
  runCurrentFile: command<[file?: Uri]>({
    title: 'Run Current File with Timeline',
    icon: 'run',
    palette: runnable,
    menus: [
      runButton('1_run@80', runnable),
      editorMenu('1_run@80', runnable),
      explorerMenu('4_run@80', runnable, '!explorerResourceIsFolder'),
    ],
    key: chord('f5', runnable, '!terminalFocus'),
  }),
  runApp: command<[file?: Uri]>({ title: 'Run App with Timeline', icon: 'run', palette: inApp, menus: [runButton('1_run@79', inApp)] }),
  debugCurrentFile: command<[file?: Uri]>({
    title: 'Debug Current File with Timeline',
    icon: 'debug-alt',
    palette: runnable,
    menus: [runButton('1_run@81', runnable)],
  }),
  openDebugTerminal: command({ title: 'JavaScript Debug Terminal with Timeline', icon: 'terminal', enablement: trusted, palette: true }),
  runNpmScript: command<[packageFile?: Uri]>({
    title: 'Run npm Script with Timeline…',
    icon: 'play-circle',
    palette: trustedFolder,
    menus: [explorerMenu('4_run@80', trusted, onDisk, 'resourceFilename == package.json'), viewTitle('runs', 'navigation@1', trusted)],
  }),
  runCluster: command({
    title: 'Run Cluster with Timeline…',
    palette: trustedFolder,
    menus: [viewTitle('runs', '0_cluster@1', trustedFolder)],
  }),
  runTestAtCursor: command({
    title: 'Run Test at Cursor with Timeline',
    palette: all(trusted, script, '!traceConcurrency.fileLacksTests'),
    menus: [editorMenu('1_run@81', testFile)],
  }),
  runTest: command<[test: Uri | TestItem, line?: number]>({
    title: 'Run with Timeline',
    icon: 'graph-scatter',
    enablement: trusted,
    menus: [itemsOf('testing/item/context')('inline@90', testItem), ...testMenus],
  }),
  runSample: command<[origin?: 'walkthrough']>({ title: 'Run the Sample', icon: 'run', enablement: trusted, palette: true }),
  runSmallSample: command(),
  newFromTemplate: command<[template?: string]>({ title: 'New from Template…', icon: 'new-folder', enablement: trusted, palette: true }),
  attachToProcess: command({
    title: 'Attach to Process…',
    icon: 'plug',
    enablement: trusted,
    palette: true,
    menus: [viewTitle('runs', '1_record', trusted)],
  }),
  startRecordingTerminals: command({
    title: 'Start Recording Terminals',
    icon: 'terminal',
    enablement: all(trustedFolder, `!${recordsTerminals}`),
    palette: true,
    menus: [viewTitle('runs', '1_record', trustedFolder, `!${recordsTerminals}`)],
  }),
  stopRecordingTerminals: command({
    title: 'Stop Recording Terminals',
    icon: 'circle-slash',
    enablement: recordsTerminals,
    palette: true,
    menus: [viewTitle('runs', '1_record', recordsTerminals)],
  }),

  // A running program
  stop: command<[run?: Run]>({
    title: 'Stop Program',
    icon: 'debug-stop',
    enablement: recording,
    palette: recording,
    menus: [runMenu(active, 'inline@1'), runMenu(active, '2_use@1')],
    key: chord('shift+f5', recording, '!terminalFocus'),
  }),
  restart: command<[row?: RunNode]>({
    title: 'Restart Program',
    icon: 'debug-restart',
    enablement: all(trusted, recording),
    palette: recording,
    menus: [runMenu(active, 'inline@2'), runMenu(active, '2_use@1')],
  }),
  pauseRecording: command<[row?: RunNode]>({
    title: 'Pause Recording',
    icon: 'debug-pause',
    enablement: 'traceConcurrency.canPause',
    palette: 'traceConcurrency.canPause',
    menus: [runMenu('recording', 'inline@0'), runMenu('recording', '2_use@2')],
  }),
  resumeRecording: command<[row?: RunNode]>({
    title: 'Resume Recording',
    icon: 'debug-continue',
    enablement: 'traceConcurrency.canResume',
    palette: 'traceConcurrency.canResume',
    menus: [runMenu('paused', 'inline@0'), runMenu('paused', '2_use@2')],
  }),
  showOutput: command(),

  // The Runs view
  refreshRuns: command({ title: 'Refresh', icon: 'refresh', menus: [viewTitle('runs', 'navigation@3')] }),
  openRun: command<[row: RunNode]>({
    title: 'Open Timeline',
    icon: 'go-to-file',
    menus: [runMenu(`${over}|${active}|elsewhere`, '1_open@1')],
  }),
  runAgain: command<[run?: Run]>({
    title: 'Run Again',
    icon: 'debug-restart',
    enablement: trusted,
    palette: all(timelineOpen, `!${recording}`),
    menus: [runMenu(over, 'inline@1'), runMenu(over, '2_use@1')],
  }),
  runAgainWith: command<[run?: Run, suggestion?: string | undefined]>({
    title: 'Record More…',
    icon: 'add',
    enablement: trusted,
    palette: `${timelineOpen} || ${recording}`,
    menus: [runMenu('recording|elsewhere', '2_use@3'), runMenu(over, '2_use@1'), runMenu(over, 'inline@2')],
  }),
  runWithVariables: command<[run?: Run, further?: unknown]>(),
  renameRun: command<[row?: RunNode]>({
    title: 'Rename…',
    icon: 'edit',
    menus: [runMenu('ended|stopped|failed', '3_change@1')],
    key: { key: 'f2', when: inRunsList },
  }),
  deleteRun: command<[clicked?: RunNode, selected?: readonly RunNode[]]>({
    title: 'Delete',
    icon: 'trash',
    menus: [runMenu(over, '3_change@2')],
    key: { key: 'delete', mac: 'cmd+backspace', when: inRunsList },
  }),
  revealRun: command<[row: RunNode]>({ title: 'Reveal in Explorer View', icon: 'folder', menus: [runMenu(over, '1_open@2')] }),
  chooseNode: command({ title: 'Choose Node.js…', icon: 'gear', menus: [viewTitle('runs', '3_help')] }),
  openManual: command({ title: 'Open Manual', icon: 'book', palette: true, menus: [viewTitle('runs', '3_help')] }),

  // Traces
  openTrace: command({ title: 'Open Trace…', icon: 'folder-opened', palette: true, menus: [viewTitle('runs', 'navigation@2')] }),
  exportTrace: command<[run?: Run]>({
    title: 'Export…',
    icon: 'export',
    palette: `${inTimeline} || ${inPanel}`,
    menus: [explorerMenu('4_run@81', traceFile), runMenu(over, '2_use@2')],
  }),
  openInBrowser: command<[run?: Run]>({
    title: 'Open in Browser',
    icon: 'globe',
    menus: [
      editorTitle('navigation', inTimeline, '!remoteName'),
      explorerMenu('4_run@81', traceFile, '!remoteName'),
      runMenu('ended|failed|unfinished', '2_use@2', '!remoteName'),
    ],
  }),
  mergeTraces: command<[clicked?: Run, selected?: readonly Run[]]>({
    title: 'Merge Traces…',
    icon: 'git-merge',
    menus: [explorerMenu('4_run@82', traceFile), viewTitle('runs', '2_findings@0'), runMenu(over, '1_open@4')],
  }),
  pullFromStore: command({ title: 'Pull from Store…', enablement: trusted, menus: [viewTitle('runs', '2_findings@0', trusted)] }),
  debugRecording: command<[run?: Run, start?: object]>({
    title: 'Debug This Recording',
    icon: 'debug-step-back',
    enablement: trusted,
    palette: inTimeline,
    menus: [editorTitle('navigation', inTimeline), explorerMenu('4_run@85', traceFile), runMenu(over, '1_open@5')],
  }),
  compareTraces: command<[clicked?: Run | undefined, selected?: readonly Run[] | undefined]>({
    title: 'Compare Traces…',
    icon: 'git-compare',
    palette: hasTrace,
    menus: [
      explorerMenu('4_run@82', traceFile),
      viewTitle('runs', '2_findings@0'),
      viewTitle('comparison', 'navigation@1'),
      runMenu(over, '1_open@4'),
    ],
  }),
  closeComparison: command({ title: 'Close Comparison', icon: 'clear-all', menus: [viewTitle('comparison', 'navigation@2')] }),
  followComparisonLink: command<[link: number]>(),

  // The timeline
  showTimeline: command({
    title: 'Open Latest Timeline',
    icon: 'graph-scatter',
    palette: '!traceConcurrency.noTrace',
    key: chord('l', '!terminalFocus'),
  }),
  switchView: command({ title: 'Switch Between Timeline and Messages', palette: timelineOpen }),
  moveTimelineToPanel: command<[trace?: Uri]>({
    title: 'Move Timeline to Panel',
    icon: 'layout-panel',
    palette: inTimeline,
    menus: [editorTitle('navigation', inTimeline)],
  }),
  moveTimelineToEditor: command({
    title: 'Move Timeline to Editor Tab',
    icon: 'go-to-file',
    palette: inPanel,
    menus: [viewTitle('timelinePanel', 'navigation@1')],
  }),
  closeTimelinePanel: command({
    title: 'Close Timeline in Panel',
    icon: 'clear-all',
    palette: inPanel,
    menus: [viewTitle('timelinePanel', 'navigation@2')],
  }),

  // The source code
  showInTimeline: command({
    title: 'Show Line in Timeline',
    icon: 'graph-scatter',
    enablement: hasTrace,
    palette: all('editorIsOpen', source),
    menus: [editorMenu('navigation@80', source)],
    key: chord('j', 'editorTextFocus', source),
  }),
  showInTimelinePrevious: command({
    title: 'Show Previous Match in Timeline',
    icon: 'graph-scatter',
    enablement: hasTrace,
    menus: [editorMenu('navigation@80', timelineOpen, source)],
    key: chord('shift+j', 'editorTextFocus', source),
  }),
  showTiming: command<[trace: Uri, location: SourceLocation]>(),
  askWhy: command({ title: 'Where Did This Value Come From?', menus: [editorMenu('navigation@80', source)] }),
  askAboutValue: command<[link: string]>(),
  showInMessages: command({ title: 'Show in Messages', menus: [editorMenu('navigation@81', runnable)] }),
  showInstancesAsNodes: command({ title: 'Show Instances as Nodes', menus: [editorMenu('navigation@81', runnable)] }),

  // Findings
  showFindings: command<[row?: RunNode]>({
    title: 'Show Findings',
    icon: 'warning',
    palette: hasTrace,
    menus: [runMenu(`${over}|${active}`, '1_open@3')],
  }),
  clearFindings: command({
    title: 'Clear Findings',
    icon: 'clear-all',
    enablement: 'traceConcurrency.findings',
    menus: [viewTitle('runs', '2_findings@1')],
  }),
  showFinding: command<[traceUri: string, id: string]>(),
  ignoreRule: command<[file: Uri, rule: string]>(),

  // Searches
  findFailure: command<[target?: Run | TestItem | 'cluster', line?: number]>({
    title: 'Find a Failure',
    icon: 'arrow-swap',
    enablement: trusted,
    palette: trustedFolder,
    menus: [
      runButton('1_run@82', runnable, '!traceConcurrency.fileIsServer'),
      editorMenu('1_run@82', testFile),
      explorerMenu('4_run@81', runnable, '!explorerResourceIsFolder'),
      viewTitle('runs', '0_cluster@2', trustedFolder),
      runMenu(over, '2_use@2', trusted),
      ...testMenus,
    ],
  }),
  runStepByStep: command({ title: 'Run Step by Step…', palette: trustedFolder, menus: [viewTitle('runs', '0_cluster@3', trustedFolder)] }),
  takeStep: command<[trace: Uri, request: StepRequest]>(),
  replaySchedule: command<[scheduleOrTrace?: Uri, extra?: 'variables' | undefined]>({
    title: 'Replay Schedule',
    icon: 'debug-restart',
    palette: scheduleFile,
    menus: [explorerMenu('4_run@80', scheduleFile), viewTitle('runs', '0_cluster@4', trustedFolder)],
  }),
  varySimulatedRun: command<[trace: Uri, variation: Variation]>(),
  forgetAllowedActions: command({ title: 'Forget Allowed Actions…', palette: 'traceConcurrency.hasAllowedActions' }),
  followResultLink: command<[link: number]>(),
  closeResult: command({ title: 'Close Result', icon: 'close', menus: [viewTitle('result', 'navigation@1')] }),
};

const inRecording = 'debugType == trace-concurrency-recording && debugState == stopped && !terminalFocus';

/** The keys for commands of VS Code that have none. */
export const builtInKeys: Readonly<Record<string, Keybinding>> = {
  'workbench.action.debug.stepBack': chord('f10', inRecording),
  'workbench.action.debug.reverseContinue': chord('shift+f10', inRecording),
};

export type CommandId = keyof typeof commandTable;
export type ArgumentsOf<Id extends CommandId> = NonNullable<(typeof commandTable)[Id]['arguments']>;
export type CommandHandlers<Ids extends CommandId> = { readonly [Id in Ids]: (...args: ArgumentsOf<Id>) => Promise<unknown> };
