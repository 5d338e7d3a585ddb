// Undo and redo of navigation.

import { describe, expect, it } from 'vitest';
import { UndoHistory } from '../../../../webview/state/history.ts';

describe('UndoHistory', () => {
  it('goes back and forward', () => {
    const history = new UndoHistory<string>(100);
    history.record('a', 0);
    history.record('b', 1000);
    expect(history.restore('undo', 'c')).toBe('b');
    expect(history.restore('undo', 'b')).toBe('a');
    expect(history.restore('undo', 'a')).toBeNull();
    expect(history.restore('redo', 'a')).toBe('b');
    expect(history.restore('redo', 'b')).toBe('c');
    expect(history.canRestore('redo')).toBe(false);
  });

  it('combines changes in quick succession into one step', () => {
    const history = new UndoHistory<string>(100);
    history.record('start', 0);
    history.record('scrolling', 50);
    history.record('still scrolling', 120);
    expect(history.restore('undo', 'end')).toBe('start');
    expect(history.canRestore('undo')).toBe(false);
  });

  it('discards undone steps after a new change', () => {
    const history = new UndoHistory<string>(100);
    history.record('a', 0);
    history.restore('undo', 'b');
    history.record('a', 1000);
    expect(history.canRestore('redo')).toBe(false);
  });
});
