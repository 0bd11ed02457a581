// Computes the engine version: a hash of `src/engine` and of the versions of their
// dependencies. Only an engine with the same version replays a saved run exactly.
import { createHash } from 'node:crypto'
import fs from 'node:fs'
import path from 'node:path'
import { listFiles, root, unbuiltPath } from '../project-files.ts'
import { packages as described } from './descriptions.ts'

const importPattern = /^(?:import|export|\}) .*from '(@[^/']+\/[^/']+|[^.#/'][^/']*)/gm
/** Code, its data, and the files of Helm's built-in charts. */
const sourcePattern = /\.(ts|js|jq|json)$|\/helm\/bundled\//

const listEngineSources = () =>
  listFiles('src/engine').filter((file) => sourcePattern.test(file) && !unbuiltPath.test(file))

function engineVersion() {
  const hash = createHash('sha256')
  /**
   * The packages that the engine imports, and the packages whose descriptions `kubectl explain`
   * prints.
   */
  const packages = new Set(described)
  for (const file of listEngineSources()) {
    const text = fs.readFileSync(path.join(root, file), 'utf8').replaceAll('\r\n', '\n')
    hash.update(file)
    hash.update(text)
    for (const [, found] of text.matchAll(importPattern)) packages.add(found!)
  }
  const lock = JSON.parse(fs.readFileSync(path.join(root, 'package-lock.json'), 'utf8'))
  for (const name of [...packages].sort())
    hash.update(lock.packages[`node_modules/${name}`].version)
  return hash.digest('hex').slice(0, 12)
}

/** The environment variables from which the page and the command read their `Build`. */
export function buildVariables() {
  const { version } = JSON.parse(fs.readFileSync(path.join(root, 'package.json'), 'utf8'))
  return { KUBARIUM_ENGINE: engineVersion(), KUBARIUM_VERSION: version }
}

/** Returns Vite's `define` for `buildVariables`. `scope` is `process.env` or `import.meta.env`. */
export function defineBuild(scope: string) {
  const entries = Object.entries(buildVariables())
  return Object.fromEntries(
    entries.map(([name, text]) => [`${scope}.${name}`, JSON.stringify(text)]),
  )
}
