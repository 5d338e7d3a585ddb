// Runs before each test file: makes the tests start Node.js for ARM, for the command line and for the programs.

import { delimiter, dirname } from 'node:path';

process.execPath = process.env.ARM_NODE!;
process.env.PATH = `${dirname(process.execPath)}${delimiter}${process.env.PATH}`;
