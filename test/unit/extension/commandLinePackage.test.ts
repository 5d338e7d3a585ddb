// Where and how Write a Regression Test installs the command line.

import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { findAddCommand, findPackageFolder } from '../../../src/extension/explore/commandLinePackage.ts';

let root: string;
let shop: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), 'project-'));
  shop = join(root, 'packages/shop');
  mkdirSync(join(shop, 'test'), { recursive: true });
  writeFileSync(join(root, 'package.json'), '{}');
});
afterEach(() => rmSync(root, { recursive: true }));

it('installs into the nearest package, and never above the workspace folder', () => {
  expect(findPackageFolder(join(shop, 'test'), shop)).toBe(shop);
  expect(findPackageFolder(join(shop, 'test'), root)).toBe(root);
  writeFileSync(join(shop, 'package.json'), '{}');
  expect(findPackageFolder(join(shop, 'test'), root)).toBe(shop);
});

it('uses the package manager of the nearest lock file', () => {
  writeFileSync(join(root, 'pnpm-lock.yaml'), '');
  expect(findAddCommand(shop, 'vendor/a.tgz').join(' ')).toBe('pnpm add --save-dev trace-concurrency@file:vendor/a.tgz');
  writeFileSync(join(shop, 'package-lock.json'), '');
  expect(findAddCommand(shop, 'vendor/a.tgz')[0]).toBe('npm');
});
