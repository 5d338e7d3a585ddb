// The process that adopts an announced run. It continues when the editor is closed, and ends with the program.

import { adoptRun } from '../launch/adoptRun.ts';
import { readAnnouncement } from './inbox.ts';

const { folder, file, program, limits } = readAnnouncement(process.argv[2]!);
void adoptRun({ folder, file }, program, limits);
