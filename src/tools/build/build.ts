// Builds the page into dist/, the manual into dist/docs/ and the command into bin/, if they are
// missing or their sources have changed.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { hashFile, hashOf, listFiles, root, unbuiltPath } from '../project-files.ts'

const builds = {
  page: {
    output: 'dist/index.html',
    config: 'vite.config.ts',
    sources: /^(src\/|public\/|(vite\.config\.ts|[\w-]+\.html|package(-lock)?\.json)$)/,
  },
  manual: {
    output: 'dist/docs/index.html',
    config: 'src/tools/manual/manual.config.ts',
    sources:
      /\.md$|^(docs\/|src\/tools\/|src\/(ui\/(manual|base\/theme)|teaching\/lessons\/(search|format|terms))\/|package(-lock)?\.json$)/,
  },
  command: {
    output: 'bin/kubarium.mjs',
    config: 'src/tools/build/command.config.ts',
    sources: /^(src\/(?!ui\/)|package(-lock)?\.json$)/,
  },
}

type Target = keyof typeof builds

export const sourcesOf = (target: Target) =>
  listFiles().filter(
    (file) => builds[target].sources.test(file) && (target === 'manual' || !unbuiltPath.test(file)),
  )

export const hashSources = (target: Target) =>
  hashOf(String(sourcesOf(target).map((file) => file + hashFile(file))))

/** Runs a script, and ends it if this process exits first. */
async function runNode(what: string, args: string[]) {
  console.error(`${what} …`)
  const child = spawn(process.execPath, args, {
    cwd: root,
    stdio: ['ignore', 2, 2],
    env: { ...process.env, NODE_ENV: 'production' },
  })
  process.once('exit', () => child.kill())
  const [code] = await once(child, 'exit')
  if (code !== 0) throw new Error(`${what} failed: see above`)
}

/** Builds `target` unless it is up to date. A new page has no recorded stories or manual. */
export async function ensureBuilt(target: Target) {
  const { output, config } = builds[target]
  const hashFile = path.join(root, '.cache', `built-${target}`)
  const hash = hashSources(target)
  const isBuilt = fs.existsSync(path.join(root, output)) && fs.existsSync(hashFile)
  if (isBuilt && fs.readFileSync(hashFile, 'utf8') === hash) return
  await fs.promises.rm(hashFile, { force: true })
  const vite = ['node_modules/vite/bin/vite.js', 'build', '--logLevel=warn', `--config=${config}`]
  await runNode(`Building the ${target}`, vite)
  fs.mkdirSync(path.dirname(hashFile), { recursive: true })
  fs.writeFileSync(hashFile, hash)
}

/** Adds the stories' first moments to the built page. Until then, a story waits for its engine. */
async function ensureStories() {
  const player = fs.readFileSync(path.join(root, 'dist/player.html'), 'utf8')
  if (player.includes('id="recorded-stories"')) return
  await runNode("Recording the stories' first pictures", ['src/tools/build/record-stories.ts'])
}

/** Adds what the built page can start without. */
export const completePage = () => Promise.all([ensureBuilt('manual'), ensureStories()])

/** Builds all that the package and an exported site contain. */
export async function ensureAllBuilt() {
  await Promise.all([ensureBuilt('page').then(completePage), ensureBuilt('command')])
}
