// The editor's words for advice that names an option of the command line.
//
// Texts are written once, for the command line. In the editor, "Record it with --profile…" becomes "CPU samples show…".
// test/unit/extension/editorWording.test.ts fails for a text that can reach the editor and has no row here.

import { type EditorWording, translatable } from './translate.ts';

/** By the English text, for those that are translated. */
const texts: EditorWording['texts'] = {
  'If the nodes are objects in one thread, --instances auto finds them. It runs the program twice.': translatable(
    'If the nodes are objects in one thread, Record More… can find them. That runs the program twice.',
  ),
  'CPU samples of --profile, for VS Code and DevTools': translatable('CPU samples, for VS Code and DevTools'),
  'To choose the class of the nodes yourself, use --instances NAME, or right-click it in VS Code and choose Show Instances as Nodes.':
    translatable('To choose the class of the nodes yourself, right-click it in the source and choose Show Instances as Nodes.'),
  '{0} has no single value in a node, because it is an object or several objects have it. If these objects are your nodes, add --instances with their class. Otherwise, name the class or the variable of its object too, as in Node.{1} or me.{1}, or publish it as an annotation.':
    translatable(
      '{0} has no single value in a node, because it is an object or several objects have it. If these objects are your nodes, choose Show Instances as Nodes on their class. Otherwise, name the class or the variable of its object too, as in Node.{1} or me.{1}, or publish it as an annotation.',
    ),
  'An invariant reads fields that no node has ever had: {0}. Check their spelling, and record them with --node-state or publish them as annotations.':
    translatable(
      'An invariant reads fields that no node has ever had: {0}. Check their spelling, and select them in Record More… or publish them as annotations.',
    ),
  'This run mostly uses the CPU. Record it with --profile to see in which functions.': translatable(
    'This run mostly uses the CPU. CPU samples show in which functions.',
  ),
  'None of your files was instrumented (see --include). {0}': translatable(
    'None of your files was instrumented (see the setting traceConcurrency.include). {0}',
  ),
  'The line at which the request waits is unknown, because records were dropped after it started. To get the line, record with --save-on slow-request=5s or a longer --keep.':
    translatable(
      'The line at which the request waits is unknown, because records were dropped after it started. To get the line, raise the setting traceConcurrency.keep.',
    ),
  'Without faults, the program was still running after {0} (--duration), so the search did not check that it finishes.': translatable(
    'Without faults, the program was still running after {0}, so the search did not check that it finishes.',
  ),
  'No fault can affect these messages, because a package delivers them: {0}. Add --include with its folder.': translatable(
    'No fault can affect these messages, because a package delivers them: {0}. Select that package in Record More….',
  ),
};

/** For texts that are put together without translation. The first rows apply first. */
const phrases: EditorWording['phrases'] = [
  ['because --deep makes', 'because recording packages makes'],
  ['use run --variables, or Record More… in the editor', 'select Variables in Record More…'],
  ['a package or --variables-in', 'a package or the setting traceConcurrency.variablesIn'],
  ['To read another part, run check or export with --from and --to.', 'The command line can read other parts.'],
  ['--name-field ', 'The field '],
  ['--message-fields ', 'The field '],
  [
    'For one of a package, add --include. To search for the nodes, use --instances auto.',
    'In Record More…, select its package, or select Instances as nodes to search for the nodes.',
  ],
  [
    '--instances auto has to start the program twice, so it needs "trace-concurrency run".',
    'The search for instances has to start the program twice, so it needs Run with Timeline.',
  ],
  ['--instances auto saw', 'The search for instances saw'],
  ['use --instances NAME', 'choose Show Instances as Nodes on it'],
  ['add --instances with the class', 'choose Show Instances as Nodes on the class'],
  ['--instances ', 'The choice of instances '],
  [
    '--invariants: no node has a state. Name its variables with --node-state',
    'No node has a state for the invariants. Select its variables in Record More…',
  ],
  ['--expect and --node-state name', 'The invariants and the states name'],
  ['--node-state ', 'The state '],
  ['try "explore" without --faults', 'search its schedules instead'],
  ['Try --faults all', 'Leave the choice of faults empty to try the default faults'],
  ['--expect: ', 'The invariant is not valid: '],
  ['--with: ', "The fault can't be added: "],
  ['Give each its own --start', 'Add each program to the cluster as its own command'],
  ['within the time of --timeout', 'in time'],
  ['; use --in-place to run in', '; turn on traceConcurrency.explore.inPlace to run in'],
  ['leave out --continue to start again', 'choose Search Again'],
  ['add --in-place', 'turn on traceConcurrency.explore.inPlace'],
  ['to start the server too, use --start', 'run the file that starts the server'],
  ['If you trust it, add: --invariants ', 'If you trust it, replay it with the command line, and name its invariants: '],
  ['give --parser', 'give a parser'],
  ['with --parser', 'with a parser'],
  ['--parser replaces it', 'another one can replace it'],
  ['or --parser does', 'or the parser does'],
  ['use --delimiter', 'import one at a time'],
  ["--parser '", "the parser '"],
];

export const editorWording: EditorWording = { texts, phrases };
