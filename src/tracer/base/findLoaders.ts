// Finds the functions with which Node.js loads its own bindings and internal modules.

import type { Runtime, Session } from 'node:inspector';
import { openSession, request } from './inspect.ts';

type Load = (name: string) => Record<string, unknown>;

interface Loaders {
  readonly binding: Load;
  readonly module: Load;
}

/** `--expose-internals` is not allowed in NODE_OPTIONS, but the inspector can read the closure of `process._linkedBinding`. */
export function findLoaders(): Loaders {
  const session = openSession();
  const key = '__tc$loaders';
  try {
    const { result } = request<Runtime.EvaluateReturnType>(session, 'Runtime.evaluate', { expression: 'process._linkedBinding' });
    const scopes = propertiesOf(session, result).internalProperties?.find(({ name }) => name === '[[Scopes]]')?.value;
    // The last scope is the global one, which is large.
    const variables = propertiesOf(session, scopes)
      .result.slice(0, -1)
      .flatMap(({ value }) => propertiesOf(session, value).result);
    const [binding, module] = ['internalBinding', 'requireBuiltin'].map((name) => {
      const objectId = variables.find((variable) => variable.name === name)?.value?.objectId;
      if (objectId === undefined) throw new Error(`its module loader has no ${name}`);
      request(session, 'Runtime.callFunctionOn', { objectId, functionDeclaration: `function () { globalThis.${key} = this; }` });
      return Reflect.get(globalThis, key) as Load;
    });
    return { binding: binding!, module: module! };
  } finally {
    Reflect.deleteProperty(globalThis, key);
    session.disconnect();
  }
}

function propertiesOf(session: Session, object: Runtime.RemoteObject | undefined): Runtime.GetPropertiesReturnType {
  if (object?.objectId === undefined) return { result: [] };
  return request(session, 'Runtime.getProperties', { objectId: object.objectId, ownProperties: true });
}
