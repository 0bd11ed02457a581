// Installs the packages of package-lock.json: those that the builds need, or also the test tools.
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { root } from './project-files.mjs'

/** The dependencies that no build imports. `build.test.ts` checks that against the imports. */
const testTools = [
  '@biomejs/',
  '@mdn/',
  '@ngrok/',
  '@playwright/',
  '@testing-library/',
  '@types/',
  'axe-core',
  'esbuild',
  'fake-indexeddb',
  'fast-check',
  'fast-png',
  'gifenc',
  'jsdom',
  'knip',
  'oxc-parser',
  'scorm-again',
  'tsx',
  'typescript',
  'vitest',
]

/** @typedef {Record<string, any>} Packages A lock file's entries, by their directories. */

const modules = path.join(root, 'node_modules')

/** npm's list of what it has installed. It is written last. */
const npmRecord = '.package-lock.json'
const copyPrefix = '.install-'

const readJson = (file) => JSON.parse(fs.readFileSync(path.join(root, file), 'utf8'))

/**
 * Returns the entries that the builds need, at any depth.
 * @param {Packages} packages
 * @returns {Packages}
 */
export function withoutTestTools(packages) {
  const needed = Object.entries(packages[''].devDependencies).filter(
    ([name]) => !testTools.some((start) => name.startsWith(start)),
  )
  const kept = new Map([['', { ...packages[''], devDependencies: Object.fromEntries(needed) }]])
  for (const [directory, entry] of kept) {
    const { dependencies, devDependencies, optionalDependencies, peerDependencies = {} } = entry
    const names = [
      ...Object.keys({ ...dependencies, ...devDependencies, ...optionalDependencies }),
      ...Object.keys(peerDependencies).filter(
        (name) => !entry.peerDependenciesMeta?.[name]?.optional,
      ),
    ]
    for (const name of names) {
      const found = findLocked(packages, name, directory)
      if (found) kept.set(found, packages[found])
    }
  }
  return Object.fromEntries(kept)
}

/**
 * Returns the directory of the package `name` that Node would resolve from `directory`.
 * @param {Packages} packages
 * @param {string} name
 * @param {string} directory
 * @returns {string | undefined} Undefined if the lock file has none.
 */
export function findLocked(packages, name, directory) {
  const nested = path.posix.join(directory, 'node_modules', name)
  if (packages[nested]) return nested
  const parent = directory.slice(0, Math.max(0, directory.lastIndexOf('/node_modules/')))
  return directory === '' ? undefined : findLocked(packages, name, parent)
}

/** @param {Packages} packages */
function isInstalled(packages) {
  try {
    const installed = readJson(`node_modules/${npmRecord}`).packages
    return Object.entries(packages).every(
      ([directory, { version, optional, peer }]) =>
        directory === '' ||
        optional ||
        peer ||
        (installed[directory]?.version === version &&
          fs.existsSync(path.join(root, directory, 'package.json'))),
    )
  } catch {
    return false
  }
}

/**
 * Adds each package's usual address in a registry. Without it, npm first downloads the list of all
 * versions of each package.
 * @param {Packages} packages
 * @param {string} registry
 * @returns {Packages}
 */
function withAddresses(packages, registry) {
  const entries = Object.entries(packages).map(([directory, entry]) => {
    if (directory === '' || entry.inBundle) return [directory, entry]
    const name = entry.name ?? directory.split('node_modules/').at(-1)
    const file = `${name}/-/${path.basename(name)}-${entry.version}.tgz`
    return [directory, { resolved: `${registry.replace(/\/$/, '')}/${file}`, ...entry }]
  })
  return Object.fromEntries(entries)
}

const npm = (args, options) =>
  spawnSync('npm', args, { encoding: 'utf8', shell: process.platform === 'win32', ...options })

/**
 * Runs `npm ci` in `directory`, for a copy of the project that has only these packages.
 * @param {string} directory
 * @param {Packages} packages
 * @param {string[]} flags
 */
function installCopy(directory, packages, ...flags) {
  const write = (name, changes) =>
    fs.writeFileSync(path.join(directory, name), JSON.stringify({ ...readJson(name), ...changes }))
  fs.mkdirSync(directory, { recursive: true })
  write('package.json', { scripts: {}, devDependencies: packages[''].devDependencies })
  write('package-lock.json', { packages })
  const settings = path.join(root, '.npmrc')
  if (fs.existsSync(settings)) fs.copyFileSync(settings, path.join(directory, '.npmrc'))
  const args = ['ci', '--include=dev', '--include=optional', '--no-dry-run', '--no-global']
  return npm([...args, ...flags], { cwd: directory, stdio: ['ignore', 2, 2] })
}

/** Whether `name` is the copy in which a running command installs. */
function isCopyInUse(name) {
  try {
    return name.startsWith(copyPrefix) && process.kill(Number(name.slice(copyPrefix.length)), 0)
  } catch {
    return false
  }
}

/** Swaps the contents of `node_modules` for the copy's. The directory itself may be a mount. */
function replaceModules(copy) {
  const [fresh, old] = ['node_modules', 'old'].map((name) => path.join(copy, name))
  const move = (name, from, to) => fs.renameSync(path.join(from, name), path.join(to, name))
  fs.mkdirSync(old)
  fs.rmSync(path.join(modules, npmRecord), { force: true })
  for (const name of fs.readdirSync(modules)) if (!isCopyInUse(name)) move(name, modules, old)
  for (const name of fs.readdirSync(fresh)) if (name !== npmRecord) move(name, fresh, modules)
  move(npmRecord, fresh, modules)
}

/**
 * Installs into a temporary directory, so that an interruption leaves no half of a package in use.
 * @param {Packages} packages
 * @param {string} what
 */
function ensureInstalled(packages, what) {
  if (isInstalled(packages)) return
  console.error(`Installing ${what} (once) …`)
  const copy = path.join(modules, copyPrefix + process.pid)
  fs.rmSync(copy, { recursive: true, force: true })
  const registry = npm(['config', 'get', 'registry'], { cwd: root }).stdout?.trim() ?? ''
  let run = installCopy(copy, withAddresses(packages, registry), '--fetch-retries=0')
  if (run.status !== 0 && !run.signal) {
    console.error('Trying again, in case the registry keeps its files at other addresses …')
    run = installCopy(copy, packages)
  }
  if (run.status !== 0) {
    console.error(`npm couldn't install ${what}. Fix the error above, and run the command again.`)
    process.exit(1)
  }
  // Another command may have installed more meanwhile.
  if (!isInstalled(packages)) replaceModules(copy)
  fs.rmSync(copy, { recursive: true })
}

export function ensureBuildDependencies() {
  const { packages } = readJson('package-lock.json')
  ensureInstalled(withoutTestTools(packages), "the page's dependencies")
}

export function ensureDependencies() {
  ensureInstalled(readJson('package-lock.json').packages, 'all dependencies, with the test tools')
}
