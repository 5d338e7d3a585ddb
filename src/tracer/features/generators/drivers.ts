// Decides whether a generator that starts is a coroutine, from the code that has resumed it.
//
//   at acquire       the generator that starts
//   at next
//   at job           a generator at a `yield*`, so the search goes on
//   at next
//   at runLoop       `iterator.next(result)` answers each `yield`: a driver. A loop, a spread or `ids.next()` is none
//
// In user code, the transformer has marked the drivers: see transform/drivers.ts.

import { entryOf } from '../../../model/entryOf.ts';
import { type Driver, driverMark, drivers } from '../../../model/kinds/drivers.ts';
import type { ErrorPlaces } from '../../loading/errorPlaces.ts';
import type { Frame } from '../../loading/stackCorrector.ts';

/** `pull`: a call of `next` without an argument. `none`: the language or a built-in function iterates. */
type Resumption = Driver | 'pull' | 'none';

/** V8 points at the name of a method, or at the parenthesis of `iterator[method](result)`. */
const callWithArgument = /^(?:next|throw|apply|)\((?!\))/;
/** It points at the same place if the result of that call is spread or destructured. */
const iteratedCall = /(?:\.\.\.|\]\s*=|yield\s*\*)\s*[\w$.[\]]*$/;

export class Drivers {
  readonly #places: ErrorPlaces | undefined;
  readonly #byPlace = new Map<string, Resumption>();

  constructor(places: ErrorPlaces | undefined) {
    this.#places = places;
  }

  /**
   * Reads the stack. Undefined for a plain iterator.
   * @param hasBareYield - such a `yield` has no value, so a call of `next` only gives it a turn
   * @param isInCoroutine - whether a coroutine is running, and so is not at a `yield*`
   */
  find(hasBareYield: boolean, isInCoroutine: boolean): Driver | undefined {
    const frames = this.#places?.runningFrames() ?? [];
    for (let at = 2; at < frames.length && isResumeMethod(frames[at - 1]!); at += 2) {
      const resumption = this.#resumptionAt(frames[at]!);
      if (resumption === 'pull') return hasBareYield ? 'steps' : undefined;
      if (resumption === 'library' && frames.some(({ script, name }) => script === '' && name === 'Promise')) return 'promise';
      if (resumption !== 'none') return resumption;
      if (isInCoroutine) break;
    }
    return undefined;
  }

  /** Whether the running generator was resumed by `return()`. Reads the stack. */
  isClosing(): boolean {
    return this.#places?.runningFrames()[1]?.name === 'return';
  }

  #resumptionAt(frame: Frame): Resumption {
    return entryOf(this.#byPlace, `${frame.script}:${frame.line}:${frame.column}`, () => {
      const { before, after } = this.#places!.textAround(frame);
      const marked = drivers.find((driver) => after.startsWith(`next/*${driverMark(driver)}`));
      if (iteratedCall.test(before)) return 'none';
      if (marked !== undefined) return marked;
      if (after.startsWith('next()')) return 'pull';
      return callWithArgument.test(after) && /[.\]]$/.test(before) ? 'library' : 'none';
    });
  }
}

function isResumeMethod({ script, name }: Frame): boolean {
  return script === '' && (name === 'next' || name === 'throw' || name === 'return');
}
