// `npm run bench:page`: benchmarks the built page in Chromium, and prints one JSON line per
// measurement. Arguments select groups by name, and `--dist DIR` measures another build.
import os from 'node:os'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { chromium } from '@playwright/test'
import { watchCpuSteal } from '../bench/cpu-steal'
import { groups } from './groups'
import { serveDirectory } from './serve-directory'

const chromiumFlags = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  '--enable-precise-memory-info',
]

async function run(): Promise<void> {
  const { values, positionals } = parseArgs({
    options: { dist: { type: 'string' } },
    allowPositionals: true,
  })
  const requested = positionals.length === 0 ? Object.keys(groups) : positionals
  const unknown = requested.filter((name) => !Object.hasOwn(groups, name))
  if (unknown.length > 0) {
    console.error(
      `unknown group ${unknown.join(', ')}: the groups are ${Object.keys(groups).join(', ')}`,
    )
    process.exit(2)
  }
  const dist = values.dist ?? path.resolve(import.meta.dirname, '../../../dist')
  const server = await serveDirectory(dist)
  for (const name of requested) {
    const browser = await chromium.launch({
      executablePath: process.env.KUBARIUM_CHROMIUM,
      args: chromiumFlags,
    })
    // Lower this process's priority, so that it doesn't take CPU time from the page. Only root can
    // restore the priority afterwards, which is necessary because the next group's browser inherits
    // it.
    if (process.getuid?.() === 0) os.setPriority(os.constants.priority.PRIORITY_LOW)
    const measureSteal = watchCpuSteal()
    try {
      for (const measurement of await groups[name]!({ browser, dist, origin: server.origin })) {
        console.log(JSON.stringify(measurement))
      }
      for (const { value, unit } of measureSteal()) {
        console.log(JSON.stringify({ name: `${name}-stolen-by-others`, value, unit }))
      }
    } finally {
      if (process.getuid?.() === 0) os.setPriority(os.constants.priority.PRIORITY_NORMAL)
      await browser.close()
    }
  }
  server.close()
}

void run()
