import { execFileSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import type { JSONReport, JSONReportSpec, JSONReportSuite } from '@playwright/test/reporter'
import { describe, expect, it } from 'vitest'
import { slowTestFiles, tierProjects } from './tiers.ts'

const root = path.resolve(import.meta.dirname, '../../..')
const relative = (file: string): string => path.relative(root, file).replaceAll('\\', '/')

/**
 * Lists the files under a directory that are named like tests, whether or not a runner finds them.
 */
const testFilesIn = (directory: string): string[] =>
  fs
    .readdirSync(path.join(root, directory), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(test|spec)\.[cm]?[jt]sx?$/.test(file))
    .map((file) => relative(path.join(root, directory, file)))
    .sort()

const slowFiles = [
  ...slowTestFiles,
  ...testFilesIn('src').filter((file) => file.endsWith('.page.test.ts')),
]
const quickFiles = testFilesIn('src').filter((file) => !slowFiles.includes(file))

function readJsonOutput<T>(program: string, ...args: string[]): T {
  const output = execFileSync(process.execPath, [path.join('node_modules', program), ...args], {
    cwd: root,
    encoding: 'utf8',
    // Some randomized end-to-end tests are defined only if these variables request at least one
    // round.
    env: { ...process.env, KUBARIUM_ROUNDS: '1', KUBARIUM_FIRST: '1', KUBARIUM_NIGHTLY: '1' },
  })
  return JSON.parse(output) as T
}

const tiersOf = (runner: 'vitest' | 'playwright', project: string): string[] =>
  Object.entries(tierProjects)
    .filter(([, projects]) => projects[runner].includes(project))
    .map(([tier]) => tier)

const specsOf = ({ specs, suites = [] }: JSONReportSuite): JSONReportSpec[] => [
  ...specs,
  ...suites.flatMap(specsOf),
]

describe('the test tiers', () => {
  it('contain every unit test file exactly once, with the listed files in the slow tier', () => {
    type Listing = { file: string; projectName: string }[]
    const listed = readJsonOutput<Listing>('vitest/vitest.mjs', 'list', '--filesOnly', '--json')
    const actual = listed.flatMap(({ file, projectName }) =>
      tiersOf('vitest', projectName).map((tier) => `${relative(file)}: ${tier}`),
    )
    const expected = [
      ...quickFiles.map((file) => `${file}: quick`),
      ...slowFiles.map((file) => `${file}: slow`),
    ]
    expect(actual.sort()).toEqual(expected.sort())
  })

  it('leave quick tests to each directory of src, and to each of their subdirectories', () => {
    const directoriesOf = (files: readonly string[]) =>
      new Set(
        files.map(
          (file) => /^src(\/(engine|teaching))?(\/[^/]+){0,2}/.exec(path.posix.dirname(file))![0],
        ),
      )
    const quick = directoriesOf(quickFiles)
    const product = slowFiles.filter((file) => !file.startsWith('src/testing/'))
    expect([...directoriesOf(product)].filter((directory) => !quick.has(directory))).toEqual([])
  })

  it('contain every journey of every e2e file exactly once, with @smoke in the quick tier', () => {
    const report = readJsonOutput<JSONReport>(
      '@playwright/test/cli.js',
      'test',
      '--list',
      '--reporter=json',
    )
    const specs = report.suites.flatMap(specsOf)
    expect([...new Set(specs.map(({ file }) => `e2e/${file}`))].sort()).toEqual(testFilesIn('e2e'))

    const nameOf = ({ file, line, title }: JSONReportSpec): string => `${file}:${line} ${title}`
    const actual = specs.flatMap((spec) =>
      spec.tests
        .flatMap(({ projectName }) => tiersOf('playwright', projectName))
        .map((tier) => `${nameOf(spec)}: ${tier}`),
    )
    const expected = new Set(
      specs.map((spec) => `${nameOf(spec)}: ${spec.tags.includes('smoke') ? 'quick' : 'slow'}`),
    )
    expect(actual.sort()).toEqual([...expected].sort())
  })
})
