// Hiding the instrumentation in the messages between VS Code and its debugger.

import { describe, expect, it } from 'vitest';
import type { Arguments, Body } from '../../../src/extension/debug/adapterMessages.ts';
import { ProbeFilter } from '../../../src/extension/debug/probeFilter.ts';

const source = { path: 'app.ts' };
const tenCharactersAtColumn5 = { 1: [{ at: 4, added: 10, removed: 0 }] };

/** Returns the response that VS Code gets. */
function request(command: string, args: Arguments, adapter: (received: Arguments) => Body): Body {
  const filter = new ProbeFilter(
    () => tenCharactersAtColumn5,
    (path) => path === 'tracer',
  );
  filter.toAdapter({ type: 'request', seq: 1, command, arguments: args });
  const body = adapter(args);
  filter.fromAdapter({ type: 'response', request_seq: 1, command, body });
  return body;
}

describe('ProbeFilter', () => {
  it('shifts an inline breakpoint for the debugger and back for the user, but not a line breakpoint', () => {
    const body = request('setBreakpoints', { source, breakpoints: [{ line: 1, column: 8 }, { line: 1 }] }, ({ breakpoints = [] }) => {
      expect(breakpoints).toEqual([{ line: 1, column: 18 }, { line: 1 }]);
      return { breakpoints };
    });
    expect(body.breakpoints).toEqual([{ line: 1, column: 8 }, { line: 1 }]);
  });

  it('offers one breakpoint location for a probe and the code after it', () => {
    const body = request('breakpointLocations', { source }, () => ({ breakpoints: [7, 15, 20].map((column) => ({ line: 1, column })) }));
    expect(body.breakpoints?.map(({ column }) => column)).toEqual([5, 10]);
  });

  it('does not count the frames of the tracer in the pages of a stack', () => {
    const stack = ['a', 'tracer', 'b', 'c', 'tracer', 'd', 'e'].map((name, id) => ({ id, name, source: { path: name } }));
    const body = request('stackTrace', { startFrame: 2, levels: 2 }, ({ startFrame = 0, levels = 0 }) => ({
      stackFrames: stack.slice(startFrame, startFrame + levels),
      totalFrames: stack.length,
    }));
    expect(body).toMatchObject({ stackFrames: [{ name: 'c' }, { name: 'd' }], totalFrames: 5 });
  });

  it.each([
    ['async ƒ load(id        , { all }) {const __tc$c=1}', 'async ƒ load(id, { all }) {…}'],
    ['async (id) => {const __tc$c=1}', 'async (id) => {…}'],
    ['class Shop { async buy() {const __tc$c=1} }', 'class Shop {…}'],
    ['ƒ plain() { return 1 }', 'ƒ plain() { return 1 }'],
    ["'() => __tc$'", "'() => __tc$'"],
  ])('shows the value %s as %s', (result, expected) => {
    expect(request('evaluate', {}, () => ({ result })).result).toBe(expected);
  });
});
