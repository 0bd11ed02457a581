// Builds the page into dist/ and the command into bin/, if they are missing or older than their
// sources.
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { pages } from './pages.mjs'
import { root } from './setup.mjs'

const sources = [
  'src',
  'public',
  ...pages,
  'join.html',
  'vite.config.ts',
  'package.json',
  'package-lock.json',
]
const builds = {
  page: { output: 'dist/index.html', viteArgs: [] },
  command: { output: 'bin/kubarium.mjs', viteArgs: ['--config', 'src/tools/command.config.ts'] },
}

function newestMtime(file) {
  const stat = fs.statSync(file, { throwIfNoEntry: false })
  if (!stat) return 0
  if (!stat.isDirectory()) return stat.mtimeMs
  return Math.max(0, ...fs.readdirSync(file).map((name) => newestMtime(path.join(file, name))))
}

/** Builds `target`, which is `page` or `command`, unless it is up to date. */
export function ensureBuilt(target = 'page') {
  const { output, viteArgs } = builds[target]
  const built = fs.statSync(path.join(root, output), { throwIfNoEntry: false })
  const changed = Math.max(...sources.map((name) => newestMtime(path.join(root, name))))
  if (built && built.mtimeMs > changed) return
  console.error(`Building the ${target} …`)
  const vite = path.join(root, 'node_modules/vite/bin/vite.js')
  const run = spawnSync(process.execPath, [vite, 'build', '--logLevel', 'warn', ...viteArgs], {
    cwd: root,
    stdio: ['ignore', 2, 2],
    env: { ...process.env, NODE_ENV: 'production' },
  })
  if (run.status !== 0) throw new Error('vite build failed: see above')
}
