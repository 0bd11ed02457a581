// Runs each benchmark once at its smallest size. It judges no time.
import { execFile } from 'node:child_process'
import { promisify } from 'node:util'
import { expect, test } from '@playwright/test'
import { root } from '../../src/tools/project-files.ts'

const commands = {
  bench: ['src/tools/run.ts', 'src/testing/bench/main.ts'],
  'bench:page': ['src/tools/bench-page.ts', '--dist', 'dist'],
}

for (const [name, args] of Object.entries(commands)) {
  test(`every group of ${name} prints its figures @nightly`, async () => {
    // It runs all groups in turn, and so takes as long as a dozen journeys.
    test.slow()
    const env = { ...process.env, KUBARIUM_BENCH_SMALLEST: '1' }
    const { stdout } = await promisify(execFile)(process.execPath, args, { cwd: root, env })
    const figures = stdout.match(/^\{.*\}$/gm)?.map((line) => JSON.parse(line)) ?? []
    expect(figures.length).toBeGreaterThan(0)
    expect(figures.filter(({ value }) => typeof value !== 'number')).toEqual([])
  })
}
