// Knows what each file of a scratch copy contained when it was last synced, and brings that back at a power cut.
//
// As in a file system, content belongs to an inode and not to a name. Names are looked up only at the power cut, so renames and hard
// links need no bookkeeping.

import { type BigIntStats, closeSync, fstatSync, openSync } from 'node:fs';
import { basename, dirname, relative, sep } from 'node:path';
import type { Limit } from '../../model/schedule/limits.ts';
import type { FileChange } from '../../model/schedule/lockstep.ts';
import type { Disk, UnsyncedWrite, Writer } from '../../model/schedule/machine.ts';
import { removeOwn } from '../../ownFiles/ownFiles.ts';
import { valueOrNull } from '../valueOrNull.ts';
import { RecreatedFiles } from './recreatedFiles.ts';
import { idOf, isOnlyScratch, listFiles, readStart, restoreContent, type ScratchFile, statusOf, versionOf } from './scratchFiles.ts';

interface UnsyncedFile extends UnsyncedWrite {
  /** It stays open, so that the system can't give the number of the inode to another file. */
  readonly descriptor: number;
  /** The synced bytes, or only their number as long as they are still the start of the file. */
  synced: Uint8Array | number;
  /** How many of the synced bytes no truncation has removed. */
  untruncated: number;
  /** Whether truncations are its only unsynced changes. */
  isOnlyTruncated?: boolean;
  /** The id of the folder in which the write has created the file, until that folder is synced. */
  newIn: string | undefined;
  /** The processes whose unsynced writes count as synced, because another process has written on top of them. */
  readonly earlierWriters: ReadonlySet<Writer>;
}

export class SimulatedDisk implements Disk {
  /** The files that a power cut has left alone. */
  readonly limits: Limit[] = [];
  readonly #folders: readonly string[];
  /** The keys of these three are ids of files. */
  readonly #unsynced = new Map<string, UnsyncedFile>();
  /** The version of each file after its last observed change. A file with another version was written in some other way. */
  readonly #versions = new Map<string, string>();
  /** The path at which each file was last found. */
  readonly #paths = new Map<string, string>();
  /** The files whose unsynced writes could not be followed, by path. */
  readonly #unfollowed = new Set<string>();
  /** By id: who has made unsynced writes that count as synced, because a write with `O_SYNC` has followed them. */
  readonly #presumedSynced = new Map<string, Writer>();
  /** By id: the files whose synced data was truncated in this turn. */
  readonly #truncated = new Map<string, { readonly path: string; isRewritten: boolean }>();
  readonly #recreated = new RecreatedFiles((stats) => (this.#unsynced.get(idOf(stats))?.untruncated ?? stats.size) > 0);
  /** The change that was announced last. Its result is examined before anything else is done. */
  #pending: { readonly path: string; readonly creation: UnsyncedWrite | undefined } | undefined;
  #expectsPowerCut = false;

  /** @param folders - the copy of the project, and then its temporary folder; none if the program runs in place */
  constructor(folders: readonly string[]) {
    this.#folders = folders;
  }

  expectPowerCut(): void {
    this.#expectsPowerCut = true;
    for (const [id, { stats }] of listFiles(this.#folders)) this.#versions.set(id, versionOf(stats));
  }

  startTurn(): void {
    this.#truncated.clear();
    this.#checkRecreated();
  }

  #checkRecreated(): void {
    this.settle();
    for (const path of this.#recreated.endTurn()) this.limits.push(['rewrittenFile', relative(this.#folders[0]!, path)]);
  }

  beforeChange(change: FileChange, by: Omit<UnsyncedWrite, 'path'>): boolean {
    this.settle();
    const { action, id, truncatesTo = Number.POSITIVE_INFINITY } = change;
    const earlier = this.#unsynced.get(id ?? '');
    if (action === 'syncedWrite' && earlier && !earlier.isOnlyTruncated && fstatSync(earlier.descriptor).size > 0)
      this.#presumedSynced.set(id!, earlier.writer);
    this.#noteChange(change, by);
    const file = this.#unsynced.get(id ?? '');
    const isWrite = change.truncatesTo === undefined && action !== 'touch';
    if (file !== undefined) file.isOnlyTruncated = !isWrite && (earlier === undefined || earlier.isOnlyTruncated === true);
    const truncated = this.#truncated.get(id ?? '');
    if (truncated !== undefined && isWrite) truncated.isRewritten = true;
    if (action === 'syncedWrite') this.#checkRewrite(id ?? '');
    if (file === undefined || truncatesTo >= file.untruncated) return false;
    file.untruncated = truncatesTo;
    if (this.#expectsPowerCut) this.#truncated.set(id!, { path: this.#pending?.path ?? change.path, isRewritten: false });
    return true;
  }

  /** Once a rewrite is synced, no power cut can show the file as its truncation has left it. */
  #checkRewrite(id: string): void {
    const truncated = this.#truncated.get(id);
    if (truncated?.isRewritten !== true) return;
    this.limits.push(['rewrittenFile', relative(this.#folders[0]!, truncated.path)]);
    this.#truncated.delete(id);
  }

  #noteChange({ action, id, path: given }: FileChange, by: Omit<UnsyncedWrite, 'path'>): void {
    const isUnsynced = action === 'append' || action === 'overwrite';
    if (!this.#folders.some((folder) => given.startsWith(folder + sep))) return void (isUnsynced && this.#unfollowed.add(given));
    if (id === null && this.#expectsPowerCut) this.#recreated.beforeNameChange(given);
    if (action === 'name') return;
    if (id !== null && !isUnsynced && action !== 'touch') this.#forget(id);
    if (action === 'native') return void this.#unfollowed.add(given);
    const path = id === null ? given : this.#find(id, given);
    if (path === undefined) return;
    this.#pending = { path, creation: id === null && isUnsynced ? { ...by, path } : undefined };
    const stats = statusOf(path);
    if (stats === undefined) return;
    this.#checkVersion(path, stats);
    const file = isUnsynced ? this.#follow(stats, { ...by, path }) : undefined;
    if (action === 'overwrite' && this.#expectsPowerCut && typeof file?.synced === 'number')
      file.synced = readStart(file.descriptor, file.synced);
  }

  sync(id: string): void {
    this.settle();
    this.#forget(id);
    this.#checkRewrite(id);
    this.#presumedSynced.delete(id);
    for (const file of this.#unsynced.values()) if (file.newIn === id) file.newIn = undefined;
  }

  settle(): void {
    if (this.#pending === undefined) return;
    const { path, creation } = this.#pending;
    this.#pending = undefined;
    const stats = statusOf(path);
    if (stats?.isFile() !== true) return;
    this.#versions.set(idOf(stats), versionOf(stats));
    this.#paths.set(idOf(stats), path);
    const file = creation && this.#follow(stats, creation);
    if (file !== undefined) Object.assign(file, { synced: 0, untruncated: 0, newIn: folderIdOf(path) });
  }

  findUnsynced(isChosen: (writer: Writer) => boolean): UnsyncedWrite | undefined {
    this.settle();
    for (const [id, file] of this.#unsynced) {
      if (!isChosen(file.writer)) continue;
      if (fstatSync(file.descriptor).nlink > 0) return file;
      this.#forget(id);
    }
    return undefined;
  }

  cutPower(isOnMachine: (writer: Writer) => boolean, keepsTruncations: boolean): void {
    this.#checkRecreated();
    for (const [id, file] of listFiles(this.#folders)) {
      this.#checkVersion(file.paths[0], file.stats);
      const inPart: Limit = ['partlySimulatedFile', relative(this.#folders[0]!, file.paths[0])];
      const presumed = this.#presumedSynced.get(id);
      if (presumed !== undefined && isOnMachine(presumed)) this.limits.push(inPart);
      const unsynced = this.#unsynced.get(id);
      if (unsynced === undefined) continue;
      if ([...unsynced.earlierWriters].some(isOnMachine)) this.#unfollowed.add(file.paths[0]);
      if (!isOnMachine(unsynced.writer)) continue;
      // A process that runs on never sees its own writes vanish.
      if (unsynced.writer.isAlive || !isOnlyScratch(file)) this.#unfollowed.add(file.paths[0]);
      else {
        this.#undo(unsynced, file, keepsTruncations);
        if (this.#unfollowed.delete(file.paths[0])) this.limits.push(inPart);
      }
    }
    for (const [id, { writer }] of this.#unsynced) if (isOnMachine(writer)) this.#forget(id);
    for (const path of this.#unfollowed) this.limits.push(['unsimulatedFile', relative(this.#folders[0]!, path)]);
    this.#unfollowed.clear();
  }

  dispose(): void {
    this.#checkRecreated();
    for (const id of this.#unsynced.keys()) this.#forget(id);
  }

  /** A new file is gone if it has only the name under which it was created. With any other name, it is left empty. */
  #undo({ path: firstPath, newIn, synced, untruncated, descriptor }: UnsyncedFile, file: ScratchFile, keepsTruncations: boolean): void {
    const [path, ...links] = file.paths;
    if (links.length === 0 && newIn === folderIdOf(path) && basename(path) === basename(firstPath)) return removeOwn(path);
    restoreContent(file, keepsTruncations && typeof synced !== 'number' ? synced.subarray(0, untruncated) : synced);
    this.#versions.set(idOf(file.stats), versionOf(fstatSync(descriptor, { bigint: true })));
  }

  /** Stops following a file that was written unobserved, because that writer may have synced it. */
  #checkVersion(path: string, stats: BigIntStats): void {
    const known = this.#versions.get(idOf(stats));
    if (known === versionOf(stats)) return;
    this.#forget(idOf(stats));
    // An empty file has no data to lose. A shell creates one for a redirection.
    if (stats.size === 0n) return;
    // Node.js and its loaders keep their caches in the temporary folder.
    if (known !== undefined || path.startsWith(this.#folders[0] + sep)) this.#unfollowed.add(path);
  }

  #follow(stats: BigIntStats, write: UnsyncedWrite): UnsyncedFile | undefined {
    const known = this.#unsynced.get(idOf(stats));
    if (known?.writer === write.writer) return known;
    const descriptor = known?.descriptor ?? valueOrNull(() => openSync(write.path, 'r'));
    if (descriptor === null) return void this.#unfollowed.add(write.path);
    const earlierWriters = new Set(known && [...known.earlierWriters, known.writer]);
    const file = { ...write, descriptor, synced: Number(stats.size), untruncated: Number(stats.size), newIn: undefined, earlierWriters };
    this.#unsynced.set(idOf(stats), file);
    return file;
  }

  #forget(id: string): void {
    const file = this.#unsynced.get(id);
    if (file !== undefined) closeSync(file.descriptor);
    this.#unsynced.delete(id);
  }

  /** Returns a present name of a file, which may have been renamed or deleted since it was opened. */
  #find(id: string, openedAs: string): string | undefined {
    const lastPath = this.#paths.get(id);
    const path = [openedAs, lastPath].find((each) => each && idAt(each) === id);
    if (path !== undefined || lastPath === '') return path;
    // An empty path notes that it has no name, so that its next write does not search again.
    this.#paths.set(id, listFiles(this.#folders).get(id)?.paths[0] ?? '');
    return this.#paths.get(id) || undefined;
  }
}

function idAt(path: string): string | undefined {
  const stats = statusOf(path);
  return stats && idOf(stats);
}

function folderIdOf(path: string): string | undefined {
  return idAt(dirname(path));
}
