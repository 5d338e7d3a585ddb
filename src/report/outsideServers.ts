// What a search or a replay says about the servers that its runs share, and about the data that they leave there.

import type { RealRuns } from '../model/schedule/report.ts';
import { type Effect, greatestHarm, type OutsideServer } from '../model/schedule/servers.ts';
import { formatCount } from '../text/format.ts';
import { t } from '../text/translate.ts';
import type { Line, Paragraph } from './reportLines.ts';

const maxListed = 5;

const sentences: Readonly<Record<Effect, (server: string) => string>> = {
  write: (server) => t('The program writes to a real server: {0}.', server),
  unknown: (server) => t('The program uses a real server, and may write to it: {0}.', server),
  read: (server) => t('The program reads from a real server, and no write was seen: {0}.', server),
};

/** One sentence for each server, the most harmful first. */
export function describeServers(servers: readonly OutsideServer[]): readonly string[] {
  const listed = servers.toSorted((a, b) => greatestHarm([b]) - greatestHarm([a])).slice(0, maxListed);
  const texts = listed.map((server) => sentences[server.effect](nameOf(server)));
  return servers.length > maxListed ? [...texts, t('Further servers: {0}.', formatCount(servers.length - maxListed))] : texts;
}

/** One sentence, or none while the number still grows. */
export function describeRuns({ address, runs }: OutsideServer): readonly string[] {
  if (runs === undefined) return [];
  if (runs === 1) return [t('The program has already run once against {0}.', address)];
  return [t('In total, the program ran {0} times against {1}.', formatCount(runs), address)];
}

/** Such as `localhost:5432 (Postgres, for example INSERT invoices)`. */
function nameOf({ address, protocol, commands }: OutsideServer): string {
  if (protocol === null) return address;
  return commands.length === 0 ? `${address} (${protocol})` : t('{0} ({1}, for example {2})', address, protocol, commands.join(', '));
}

export function serverLines({ servers, hasReset }: RealRuns): Paragraph {
  const lines = [...describeServers(servers), ...servers.slice(0, maxListed).flatMap(describeRuns)].map((text) => ({ text }));
  if (hasReset || !mayHaveWritten(servers)) return lines;
  return [...lines, withResetAdvice(t('Every run repeats these writes, and they are not undone.'))];
}

export function usedDataLine({ hasReset, servers }: RealRuns): Line {
  const observed = t('The first run passed, but the same order failed when it was repeated.');
  if (hasReset) return { text: `${observed} ${t('The reset command may leave data behind, or a server responds differently each time.')}` };
  const text = `${observed} ${t('An earlier run probably left data behind.')}`;
  const isAdvisedWithServers = mayHaveWritten(servers);
  return isAdvisedWithServers ? { text } : withResetAdvice(text);
}

export function mayHaveWritten(servers: readonly OutsideServer[]): boolean {
  return servers.some(({ effect }) => effect !== 'read');
}

export function withResetAdvice(text: string): Line {
  return {
    text: `${text} To restore the data before each run, use --reset COMMAND.`,
    editorText: `${text} ${t('To restore the data before each run, set traceConcurrency.explore.reset.')}`,
  };
}
