// Takes the pictures of the documentation from real runs, so the machine should be idle.
//
//   npm run pictures                               all of them
//   npm run pictures -- docs/start/causes raft     only this one, and that of the template
//   npm run pictures -- --reuse raft               from the last recording in build/pictures; pictures of the editor always record

import { writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { chromium } from 'playwright-core';
import { ensureChromium } from '../installing/ensureChromium.mjs';
import { editorPictures } from './editorPictures.mjs';
import { guidePictures } from './guidePictures.mjs';
import { deleteRecordings } from './recordings.mjs';
import { samplePictures } from './samplePictures.mjs';
import { raftElection, templatePictures } from './templatePictures.mjs';
import { toWebp } from './toWebp.mjs';
import { tutorialPictures } from './tutorialPictures.mjs';
import { walkthroughPictures } from './walkthroughPictures.mjs';

/** By the name of a template, or else by the path of the file without `.webp`. Each function takes the browser, and resolves to a PNG. */
const pictures = {
  ...samplePictures,
  ...editorPictures,
  ...guidePictures,
  ...tutorialPictures,
  ...walkthroughPictures,
  ...templatePictures,
  'docs/start/raft': raftElection,
  'docs/guides/raft': raftElection,
};

const { values, positionals } = parseArgs({ options: { reuse: { type: 'boolean' } }, allowPositionals: true });
const names = positionals.length > 0 ? positionals : Object.keys(pictures);
const unknown = names.find((name) => !(name in pictures));
if (unknown !== undefined) throw new Error(`Unknown picture ${unknown}: expected ${Object.keys(pictures).join(', ')}.`);
if (!values.reuse) deleteRecordings();

process.env.CHROMIUM_PATH = ensureChromium();
const browser = await chromium.launch({
  executablePath: process.env.CHROMIUM_PATH,
  args: ['--no-sandbox', '--disable-gpu'],
  ignoreDefaultArgs: ['--hide-scrollbars'],
});
try {
  for (const name of names) {
    const file = name in templatePictures ? `src/templates/${name}/timeline.webp` : `${name}.webp`;
    const webp = await toWebp(browser, await pictures[name](browser));
    writeFileSync(file, webp);
    console.log(`${file}: ${Math.round(webp.length / 1024)} KiB`);
    for (const context of browser.contexts()) await context.close();
  }
} finally {
  await browser.close();
}
