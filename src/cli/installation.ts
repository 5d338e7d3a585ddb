// Paths of the files that are installed next to the command line.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';

export interface Installation {
  readonly commandLine: string;
  /** The preload script that loads the tracer. */
  readonly preload: string;
  /** The preload script that decides the order of the event loop. */
  readonly scheduler: string;
  /** The template of the HTML export. */
  readonly timelinePage: string;
  readonly version: () => string;
  /** The templates of new projects. */
  readonly templates: string;
  /** The folder with a Markdown page for each rule. */
  readonly rulePages: string;
  /** The first page of the manual. */
  readonly manual: string;
}

/** `folder`: the folder of the built command line. */
export function installationIn(folder: string): Installation {
  return {
    commandLine: join(folder, 'cli.cjs'),
    preload: join(folder, 'preload.cjs'),
    scheduler: join(folder, 'scheduler.cjs'),
    timelinePage: join(folder, 'timeline.html.br'),
    templates: join(folder, 'templates.json'),
    rulePages: join(folder, 'rules'),
    manual: join(folder, '..', 'docs', 'README.md'),
    version: () => (JSON.parse(readFileSync(join(folder, '..', 'package.json'), 'utf8')) as { version: string }).version,
  };
}
