// Says why a trace was saved.

import { assertUnreachable } from '../model/assertUnreachable.ts';
import { recorderSignal, type Trigger } from '../model/contract/triggers.ts';
import { formatDuration } from './format.ts';
import { t } from './translate.ts';

/** One line, without a period: `Saved because GET /cart took 812 ms`. */
export function describeTrigger({ kind, durationNs, detail, isOpen }: Trigger): string {
  const [subject = ''] = detail.split('\n', 1);
  switch (kind) {
    case 'exit':
      return t('Saved because of how the program ended');
    case 'error':
      return t('Saved because of an uncaught error ({0})', subject);
    case 'slow-request':
      return isOpen
        ? t('Saved because {0} had no response after {1}', subject, formatDuration(durationNs))
        : t('Saved because {0} took {1}', subject, formatDuration(durationNs));
    case 'stall':
      return t('Saved because the event loop was blocked for {0}', formatDuration(durationNs));
    case 'signal':
      return t('Saved because of the signal {0}', recorderSignal);
    case 'command':
      return t('Saved on demand');
    default:
      return assertUnreachable(kind);
  }
}
