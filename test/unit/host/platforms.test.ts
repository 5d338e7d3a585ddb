// What differs between Linux, macOS and Windows, checked for all three on any of them.

import { existsSync, lstatSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it, vi } from 'vitest';
import { fileNamesOf } from '../../../src/host/system/commands.ts';
import { exitCodeOf, recordedEnding } from '../../../src/host/system/endings.ts';
import { readPath, readVariable, withFolderOnPath, withVariables } from '../../../src/host/system/environment.ts';
import { linkEntry, replaceFile } from '../../../src/host/system/fileEntries.ts';
import { installFolders, versionFolders } from '../../../src/host/system/nodeFolders.ts';
import { spellPath } from '../../../src/host/system/paths.ts';
import { quoteForShell } from '../../../src/host/system/quoteForShell.ts';
import { makeTemporaryFolder } from './recordedFolder.ts';

const calm = { wasStopped: false, wasInterrupted: false };
const exited = (code: number) => ({ code, signal: null });
const failing = (code: string) => () => {
  throw Object.assign(new Error(code), { code });
};

describe('on Windows', () => {
  it('a variable has one value, in any spelling', () => {
    expect(withFolderOnPath('C:\\node', { Path: 'C:\\bin' }, 'win32')).toEqual({ Path: 'C:\\node;C:\\bin' });
    expect(withVariables({ Node_Options: 'a', node_options: 'b' }, { NODE_OPTIONS: 'c', X: 'd' }, 'win32')).toEqual({
      Node_Options: 'c',
      X: 'd',
    });
    expect(readVariable({ Path: 'ignored by Node.js', PATH: 'used' }, 'path', 'win32')).toBe('used');
    expect(readPath({ Path: '"C:\\Program Files\\nodejs";.;;D:\\bin' }, 'win32')).toEqual(['C:\\Program Files\\nodejs', 'D:\\bin']);
  });

  it('a command is an executable or a batch file, in the order of PATHEXT', () => {
    expect(fileNamesOf('npm', { PathExt: '.EXE;.JS;.CMD;' }, 'win32')).toEqual(['npm.exe', 'npm.cmd']);
    expect(fileNamesOf('npm', {}, 'win32')).toEqual(['npm.com', 'npm.exe', 'npm.bat', 'npm.cmd']);
    expect(fileNamesOf('npm.CMD', {}, 'win32')).toEqual(['npm.CMD']);
    expect(quoteForShell("C:\\it's", 'win32')).toBe("'C:\\it''s'");
  });

  it('Ctrl+C and Stop are recorded as signals, and other ends by their code', () => {
    expect(recordedEnding(exited(3221225786), calm, 'win32')).toEqual({ code: null, signal: 'SIGINT' });
    expect(recordedEnding(exited(255), { ...calm, wasInterrupted: true }, 'win32')).toEqual({ code: null, signal: 'SIGINT' });
    expect(recordedEnding(exited(1), { ...calm, wasStopped: true }, 'win32')).toEqual({ code: null, signal: 'SIGTERM' });
    expect(recordedEnding(exited(0), { ...calm, wasStopped: true }, 'win32')).toEqual(exited(0));
    expect(recordedEnding(exited(1), calm, 'win32')).toEqual(exited(1));
    expect(exitCodeOf({ code: null, signal: 'SIGINT' }, 'win32') >>> 0).toBe(3221225786);
  });

  it('a drive has a capital letter', () => {
    expect(['c:\\a', '\\\\server\\c:'].map((path) => spellPath(path, 'win32'))).toEqual(['C:\\a', '\\\\server\\c:']);
  });

  it('a file is replaced once its reader has closed it, and other errors are not repeated', () => {
    const inUse = vi.fn().mockImplementationOnce(failing('EPERM')).mockImplementationOnce(failing('EBUSY'));
    replaceFile('a', 'b', 'win32', inUse);
    expect(inUse).toHaveBeenCalledTimes(3);
    const missing = vi.fn(failing('ENOENT'));
    expect(() => replaceFile('a', 'b', 'win32', missing)).toThrow('ENOENT');
    expect(missing).toHaveBeenCalledOnce();
  });

  it('a file is copied instead of linked', () => {
    const [original, target, link] = ['original', 'not yet', 'link'].map((name) => join(makeTemporaryFolder(), name));
    writeFileSync(original, '{}');
    linkEntry(target, link, original, 'win32');
    expect([lstatSync(link).isFile(), readFileSync(link, 'utf8'), existsSync(target)]).toEqual([true, '{}', false]);
  });

  it('Node.js is looked for where its installers and version managers put it', () => {
    const environment = { USERPROFILE: 'C:\\u', AppData: 'C:\\u\\r', LOCALAPPDATA: 'C:\\u\\l', ProgramFiles: 'C:\\p' };
    const expected = ['C:\\u\\r\\fnm\\node-versions', 'C:\\u\\l\\nvm', 'C:\\u\\l\\Volta\\tools\\image\\node'];
    expect(versionFolders(environment, 'win32')).toEqual(expect.arrayContaining(expected));
    expect(installFolders(environment, 'win32')).toContain('C:\\p\\nodejs');
  });
});

describe.each(['linux', 'darwin'] as const)('on %s', (platform) => {
  it('names of variables, commands and paths are taken as they are', () => {
    expect(withFolderOnPath('/node', { Path: 'other', PATH: '/bin' }, platform)).toEqual({ Path: 'other', PATH: '/node:/bin' });
    expect(readPath({ PATH: '/a;b:.::/"c"' }, platform)).toEqual(['/a;b', '/"c"']);
    expect(fileNamesOf('npm', { PATHEXT: '.CMD' }, platform)).toEqual(['npm']);
    expect(spellPath('c:a', platform)).toBe('c:a');
    expect(quoteForShell("it's", platform)).toBe("'it'\\''s'");
  });

  it('an end is recorded as the system has reported it', () => {
    expect(recordedEnding(exited(1), { ...calm, wasStopped: true }, platform)).toEqual(exited(1));
    expect(exitCodeOf({ code: null, signal: 'SIGINT' }, platform)).toBe(130);
  });

  it('a refused rename is final', () => {
    expect(() => replaceFile('a', 'b', platform, vi.fn().mockImplementationOnce(failing('EPERM')))).toThrow('EPERM');
  });

  it('Node.js is looked for in the home folder, and on macOS in Homebrew', () => {
    const expected = ['/u/.nvm/versions/node', '/u/Library/Application Support/fnm/node-versions', '/u/.volta/tools/image/node'];
    expect(versionFolders({ HOME: '/u', NVM_DIR: 'relative' }, platform)).toEqual(expect.arrayContaining(expected));
    expect(installFolders({}, platform).includes('/opt/homebrew/opt/node@22/bin')).toBe(platform === 'darwin');
  });
});
