// Records that the program has loaded an addon that can create sockets. The tracer sees none of their messages.
//
// Its imports show that, also if the process is killed. An addon that leaves its sockets to a shared library is not recognized.

import { attempt } from '../../model/attempt.ts';
import { observe } from '../base/patch.ts';
import { canCreateSockets, nameOfAddon } from './addonFiles.ts';
import type { Feature } from './feature.ts';

export const addonSockets: Feature = {
  name: 'addons',
  level: 'watch',
  start({ recorder }) {
    const names: string[] = [];
    const record = (name: string): void => recorder.observe('addonWithSockets', 0, { name });
    const onLoaded = (path: unknown): void => {
      if (typeof path !== 'string' || names.includes(nameOfAddon(path)) || !attempt(() => canCreateSockets(path))) return;
      names.push(nameOfAddon(path));
      record(nameOfAddon(path));
    };
    observe('addons', process, 'dlopen', { after: (_self, args) => onLoaded(args[1]), raisesLimit: true });
    return { checkpoint: () => names.forEach(record) };
  },
};
