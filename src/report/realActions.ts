// Describes the real actions for which a search asks the user.

import type { RealAction } from '../model/schedule/consent.ts';
import { maskSecrets } from '../model/texts/secrets.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import { describeRuns, describeServers } from './outsideServers.ts';

const maxListed = 8;

/** One sentence for each action. */
export function describeActions(actions: readonly RealAction[]): readonly string[] {
  // Files can be many, and must not hide a host.
  const files = actions.filter(({ kind }) => kind === 'file');
  const others = actions.filter(({ kind }) => kind !== 'file');
  const sentences = [...others, ...files.slice(0, maxListed)].map((action) => maskSecrets(describeAction(action), 'name'));
  if (files.length <= maxListed) return sentences;
  return [...sentences, t('It also changed {0} more files.', formatCount(files.length - maxListed))];
}

function describeAction(action: RealAction): string {
  switch (action.kind) {
    case 'host':
      return t('The program tried to reach another machine, which was blocked: {0}.', action.name);
    case 'program':
      return t('The program {0} was not started, because the search can’t see which hosts and files it uses.', action.name);
    case 'addon':
      return t('The addon {0} was not loaded, because the search can’t see which hosts it connects to.', action.name);
    case 'api':
      return t('The program was not allowed to use {0}, because the search can’t see which hosts and files that uses.', action.name);
    case 'server':
      return [...describeServers([action.server]), ...describeRuns(action.server)].join(' ');
    case 'file':
      return t('The program changed a file outside its copy: {0}.', action.name);
    case 'folder':
      return t('The program keeps creating files in a folder outside its copy: {0}.', action.name);
  }
}
