// `trace-concurrency templates` and `new`: list the templates, and create a project from one.

import { basename, resolve } from 'node:path';
import { chooseNode } from '../../host/nodes/nodeVersion.ts';
import type { ParsedOptions } from '../../host/options/parseOptions.ts';
import { UsageError } from '../../host/options/usageError.ts';
import { quoteForShell } from '../../host/system/quoteForShell.ts';
import { suggest } from '../../model/texts/suggest.ts';
import { readCatalog, type Template } from '../../scaffold/catalog.ts';
import { createProject } from '../../scaffold/createProject.ts';
import { installDependencies } from '../../scaffold/installDependencies.ts';
import { type NameProblem, nameProblem, suggestName } from '../../scaffold/projectName.ts';
import { newHelp, templatesHelp } from '../help.ts';
import type { Installation } from '../installation.ts';
import type { Subcommand } from '../subcommand.ts';
import { showPath } from '../terminal/style.ts';

export const templatesSubcommand: Subcommand = {
  help: templatesHelp,
  options: {},
  run: (_parsed, installation) => listTemplates(installation),
};

export const newSubcommand: Subcommand = { help: newHelp, options: { name: 'value', 'no-install': 'flag' }, run: createFromTemplate };

const nameProblems: Readonly<Record<NameProblem, string>> = {
  empty: 'is empty',
  tooLong: 'has more than 214 characters',
  reserved: 'is reserved',
  characters: 'contains characters that npm does not allow',
};

function listTemplates(installation: Installation): void {
  const templates = readCatalog(installation.templates);
  const width = Math.max(...templates.map(({ id }) => id.length));
  for (const { id, description } of templates) process.stdout.write(`${id.padEnd(width)}  ${description}\n`);
}

async function createFromTemplate(parsed: ParsedOptions, installation: Installation): Promise<void> {
  const [id, folder, ...more] = parsed.positionals;
  if (id === undefined) return listTemplates(installation);
  if (folder === undefined || more.length > 0)
    throw new UsageError(`expected a template and a folder, found ${parsed.positionals.join(' ')}`);
  const template = findTemplate(readCatalog(installation.templates), id);
  const name = parsed.values.get('name') ?? suggestName(basename(resolve(folder)));
  const problem = nameProblem(name);
  if (problem !== null) throw new UsageError(`the name "${name}" ${nameProblems[problem]}; choose another with --name NAME`);
  const project = createProject(template, folder, name);
  process.stdout.write(`Created ${project}\n`);
  if (!parsed.flags.has('no-install') && !(await install(project))) return;
  const steps = [
    `cd ${quoteForShell(showPath(project))}`,
    ...(parsed.flags.has('no-install') ? ['npm install'] : []),
    template.start.startsWith('app/') ? 'npm run dev' : 'npm start',
    'npm test',
    `${thisCommand()} run --html timeline.html ${template.start}`,
  ];
  process.stdout.write(`\nNext:\n${steps.map((step) => `  ${step}\n`).join('')}`);
  warnAboutNode();
}

/** How to start this command line again: by its name if it was started so, else by its file. */
function thisCommand(): string {
  const file = process.argv[1] ?? '';
  return basename(file) === 'trace-concurrency' ? 'trace-concurrency' : `node ${quoteForShell(resolve(file))}`;
}

/** npm runs the project in the Node.js on the PATH, which is not always the one that runs this command. */
function warnAboutNode(): void {
  try {
    chooseNode('node');
  } catch (error) {
    process.stderr.write(`\nThe project needs another Node.js on your PATH. ${(error as Error).message}.\n`);
  }
}

function findTemplate(templates: readonly Template[], id: string): Template {
  const template = templates.find((each) => each.id === id);
  if (template !== undefined) return template;
  const ids = templates.map((each) => each.id);
  const similar = suggest(id, ids);
  throw new UsageError(
    `unknown template "${id}"${similar === null ? `, expected one of ${ids.join(', ')}` : `; did you mean ${similar}?`}`,
  );
}

/** Ctrl+C stops the installation and keeps the project. */
async function install(project: string): Promise<boolean> {
  const abort = new AbortController();
  const stop = (): void => abort.abort();
  process.once('SIGINT', stop);
  process.stdout.write('Installing dependencies…\n');
  const isInstalled = await installDependencies(project, abort.signal, () => {});
  process.removeListener('SIGINT', stop);
  if (isInstalled) return true;
  process.stdout.write('Stopped. The project is complete except for its dependencies: run npm install.\n');
  process.exitCode = 130;
  return false;
}
