// Reads and writes the announcements of runs that have started by themselves.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { replaceText } from '../system/fileEntries.ts';
import type { Announcement } from './autoRecording.ts';

/** Returns their paths. @throws the Node.js system error, like the other functions here */
export function listAnnouncements(inbox: string): readonly string[] {
  return readdirSync(inbox)
    .filter((name) => name.endsWith('.json'))
    .map((name) => join(inbox, name));
}

export function readAnnouncement(path: string): Announcement {
  return JSON.parse(readFileSync(path, 'utf8')) as Announcement;
}

export function writeAnnouncement(path: string, announcement: Announcement): void {
  replaceText(path, JSON.stringify(announcement));
}
