// The editor's sentences for the translated texts that name an option of the command line.
//
// A text without a translation has both sentences where it is made: see model/texts/audience.ts.
// test/unit/extension/editorWording.test.ts fails for a text that can reach the editor and has neither.

import { type EditorWording, translatable } from './translate.ts';

export const editorWording: EditorWording = {
  'To learn whether a repetition does harm, run explore --retry with your tests.': translatable(
    'To learn whether a repetition does harm, run your tests and choose Find a Failure.',
  ),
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
  'Whether that does harm depends on the code of a package. To check it, run again with --include {0}': translatable(
    'Whether that does harm depends on the code of a package. To check it, add {1} to the setting traceConcurrency.include.',
  ),
  'Whether that does harm depends on the code of a package. To check it, run again with --include and its folder.': translatable(
    'Whether that does harm depends on the code of a package. To check it, add its folder to the setting traceConcurrency.include.',
  ),
};
