import fs from 'node:fs'
import path from 'node:path'
import { listFiles, root } from '../project-files.ts'

/**
 * Matches test code with state that would leak into the next test file, or in from the previous
 * one: jsdom, Vitest's mocks and stubs, IndexedDB, the size of the heap, and the homework tests' browser tab.
 * Vitest restores spies after each file, but fake timers replace `performance` too.
 */
const globalState =
  /@vitest-environment|\bvi\.(mock|resetModules|stub|spyOn\(performance)|fake-indexeddb|heapUsed|'\.\/tab'/

/** Whether a test file must run in isolation, with its own modules and globals. */
export const needsIsolation = (file: string): boolean =>
  globalState.test(fs.readFileSync(path.join(root, file), 'utf8'))

export const isolatedPageTests = (): string[] =>
  listFiles('src/ui').filter((file) => /\.test\.tsx?$/.test(file) && needsIsolation(file))
