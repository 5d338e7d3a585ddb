// Finds the stack frames that exist only because of the tracer: its own, and those that Node adds while async hooks are enabled.
//
//   callbackTrampoline                 below a callback from C++, while a hook has `before` or `after`, or reads the resource
//   (anonymous)                        below a callback of queueMicrotask, while any hook is enabled;
//   AsyncResource.runInAsyncScope      in Node 22 always
//   AsyncResource.runMicrotask

import { guarded } from '../base/guard.ts';
import { intercept } from '../base/patch.ts';
import { getSymbolProperty } from '../base/properties.ts';
import type { EnableHook } from '../tasks/programHooks.ts';

interface Frame {
  readonly file: unknown;
  readonly name: unknown;
}

const taskQueuesScript = 'node:internal/process/task_queues';
const alwaysHasMicrotaskFrames = process.versions.node.startsWith('22.');

export class HookFrames {
  /** The program's enabled async hooks. With them, Node adds the same frames in an untraced program. */
  readonly #programHooks = new Set<object>();

  get hasProgramHooks(): boolean {
    return this.#programHooks.size > 0;
  }

  /** Starts to keep track of the hooks that the program enables and disables. */
  watch(enable: EnableHook): void {
    const prototype = Object.getPrototypeOf(process.getBuiltinModule('node:async_hooks').createHook({})) as object;
    for (const name of ['enable', 'disable'] as const) {
      intercept(prototype, name, (original, self, args) => {
        const proceed = (): unknown => Reflect.apply(original, self, args);
        const result = name === 'enable' ? enable(self, proceed) : proceed();
        guarded('functions', () => void (name === 'enable' ? this.#programHooks.add(self) : this.#programHooks.delete(self)));
        return result;
      });
    }
  }

  /** For each frame, whether it exists only because of the tracer. */
  findHidden(frames: readonly Frame[], tracerFile: unknown): readonly boolean[] {
    const isTrampolineHidden = !this.#needsTrampoline();
    const areMicrotaskFramesHidden = !alwaysHasMicrotaskFrames && this.#programHooks.size === 0;
    return frames.map(({ file, name }, index) => {
      if (file === tracerFile) return true;
      if (name === 'callbackTrampoline') return isTrampolineHidden && file === 'node:internal/async_hooks';
      if (!areMicrotaskFramesHidden) return false;
      if (name === 'runInAsyncScope') return file === 'node:async_hooks' && isAnonymousQueueFunction(frames[index - 1]);
      return file === taskQueuesScript && (name === 'runMicrotask' || isAnonymousQueueFunction({ file, name }));
    });
  }

  #needsTrampoline(): boolean {
    for (const hook of this.#programHooks) {
      if (getSymbolProperty(hook, 'before') !== undefined || getSymbolProperty(hook, 'after') !== undefined) return true;
      // In Node 22, the hook of AsyncLocalStorage reads the resource.
      if (String(getSymbolProperty(hook, 'init')).includes('executionAsyncResource')) return true;
    }
    return false;
  }
}

/** That file has only one anonymous function. */
function isAnonymousQueueFunction(frame: Frame | undefined): boolean {
  return frame?.file === taskQueuesScript && (frame.name === null || frame.name === '');
}
