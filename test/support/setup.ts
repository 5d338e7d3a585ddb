// Runs before each test file: gives all property tests their seed.

import fc from 'fast-check';
import { seed } from './seed.ts';

fc.configureGlobal({ seed });
