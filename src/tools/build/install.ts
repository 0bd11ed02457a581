// Runs `npm ci`, unless the packages of package-lock.json are installed.
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import fs from 'node:fs'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { root } from '../project-files.ts'

/** npm writes this list last, so an interrupted installation has none. */
const installedList = path.join(root, 'node_modules/.package-lock.json')
const lockFile = path.join(root, 'package-lock.json')
/** A directory that exists while a command installs. That command touches it every second. */
const mutex = path.join(root, '.cache/installing')
const mutexTimeoutMs = 10_000

type Package = { version: string; optional?: true; os?: string[]; cpu?: string[]; libc?: string[] }
const readPackages = (file: string): Record<string, Package> =>
  JSON.parse(fs.readFileSync(file, 'utf8') || '{}').packages ?? {}

/** Includes this platform's native packages, which are optional to npm. */
function missingPackages(): string[] {
  const installed = fs.existsSync(installedList) ? readPackages(installedList) : {}
  const isGlibc =
    process.platform === 'linux' && Object(process.report.getReport()).header.glibcVersionRuntime
  const isNative = ({ os, cpu, libc }: Package) =>
    os?.includes(process.platform) &&
    cpu?.includes(process.arch) &&
    (!libc || libc.includes(isGlibc ? 'glibc' : 'musl'))
  return Object.entries(readPackages(lockFile)).flatMap(([directory, entry]) => {
    if (directory === '' || (entry.optional && !isNative(entry))) return []
    const exists = fs.existsSync(path.join(root, directory, 'package.json'))
    return exists && installed[directory]?.version === entry.version ? [] : [directory]
  })
}

/** Runs `install` alone, because `npm ci` deletes another's files. */
async function withMutex(install: () => Promise<void>) {
  const release = () => fs.promises.rm(mutex, { recursive: true, force: true })
  for (let tries = 0; !fs.mkdirSync(mutex, { recursive: true }); tries++) {
    if (tries === 0) console.error('Waiting for another installation to end …')
    await sleep(1000)
    const touchedMs = fs.statSync(mutex, { throwIfNoEntry: false })?.mtimeMs ?? Date.now()
    if (Math.abs(Date.now() - touchedMs) > mutexTimeoutMs) await release()
  }
  const timer = setInterval(() => fs.utimesSync(mutex, new Date(), new Date()), 1000)
  await install()
  clearInterval(timer)
  await release()
}

function fail(message: string): never {
  console.error(message)
  process.exit(1)
}

/** Exits with 1 if a package can't be installed. */
export async function ensureDependencies() {
  if (!fs.existsSync(lockFile)) fail('The lock file is missing. Run: git restore package-lock.json')
  if (missingPackages().length === 0) return
  fs.mkdirSync(path.dirname(mutex), { recursive: true })
  await withMutex(async () => {
    if (missingPackages().length === 0) return
    console.error('Installing the dependencies into node_modules, with npm ci …')
    await fs.promises.rm(installedList, { force: true })
    // The flags undo inherited settings, such as NODE_ENV or those of `npm install --global`.
    const command = 'npm ci --include=dev --include=optional --no-dry-run --no-global'
    await once(spawn(command, { cwd: root, shell: true, stdio: ['ignore', 2, 2] }), 'exit')
  })
  if (!fs.existsSync(installedList)) fail('npm ci failed. Fix the error above, and try again.')
  // npm succeeds even if it couldn't download an optional package.
  const names = missingPackages().join(', ').replaceAll('node_modules/', '')
  if (names) fail(`npm couldn't download ${names}. Check the network, and try again.`)
}
