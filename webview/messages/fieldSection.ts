// Says which values and states a trace holds, and how to record others.

import type { TraceFields } from '../../src/model/trace/nodes.ts';
import { t } from '../../src/text/translate.ts';
import { button, type Child, element } from '../dom/element.ts';
import { section } from '../dom/sections.ts';
import type { ViewHost } from '../host/host.ts';

/** A sentence for the values and one for the states, if the trace has them. */
export function describeHeldFields(fields: TraceFields | undefined): readonly string[] {
  const { values = [], states = [] } = fields ?? {};
  return [
    ...(values.length === 0 ? [] : [t('The trace holds these values of messages: {0}.', values.join(', '))]),
    ...(states.length === 0 ? [] : [t('The trace holds these states of nodes: {0}.', states.join(', '))]),
  ];
}

export function fieldSection(fields: TraceFields | undefined, editor: ViewHost['editor'], unmatchedOptions: number = 0): Child {
  const { values = [], states = [], seen = [], changed = [] } = fields ?? {};
  const held = describeHeldFields(fields).map((text) => element('p', {}, text));
  const hint = (text: string): HTMLElement => element('p', { class: 'dim' }, text);
  const offers =
    editor === null
      ? [
          values.length === 0 && seen.length > 0
            ? hint(t('With --message-fields, the arrows can show these fields: {0}.', seen.join(', ')))
            : null,
          states.length === 0 && changed.length > 0
            ? hint(t('With --node-state, the rows can show these fields: {0}.', changed.join(', ')))
            : null,
        ]
      : [
          unmatchedOptions > 0
            ? hint(t('A saved recording option matched nothing in this run. To remove it, clear it in Record More…'))
            : null,
          element(
            'p',
            {},
            button({ class: 'link', 'data-key': 'choose values' }, () => editor.run('recordMore'), t('Record More…')),
          ),
          states.length === 0 ? hint(t('For the state of a node, right-click a variable in your code and choose Show in Messages.')) : null,
        ];
  return [...held, ...offers].every((child) => child === null) ? null : section(t('Values and states'), null, ...held, ...offers);
}
