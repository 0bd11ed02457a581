// Setup shared by the npm scripts: installs browsers for tests, and runs TypeScript programs.
import { execFileSync, spawnSync } from 'node:child_process'
import fs from 'node:fs'
import module from 'node:module'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { root } from './project-files.mjs'

/** The parent's process ID, read at startup because the parent may exit during a long setup. */
const parentPid = process.ppid

/**
 * Debian's Chromium packages, in order of preference. Journeys take a quarter less time in the
 * headless shell, which has no browser UI.
 */
const chromiumPackages = ['chromium-headless-shell', 'chromium']
const chromiumNames = [
  ...chromiumPackages,
  'chromium-browser',
  'google-chrome',
  'google-chrome-stable',
]
const macChrome = '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'

function findOnPath(name) {
  const directories = (process.env.PATH ?? '').split(path.delimiter)
  return directories
    .map((directory) => path.join(directory, name))
    .find((file) => fs.existsSync(file))
}

/** Returns false if that fails, or if this isn't root on a system with apt. */
function installDebianPackages(names) {
  if (process.getuid?.() !== 0 || !findOnPath('apt-get')) return false
  console.error(`Installing ${names.join(', ')} from the distribution …`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  const apt = (...args) => spawnSync('apt-get', args, { stdio: ['ignore', 2, 2], env }).status === 0
  apt('update')
  return apt('install', '-y', '--no-install-recommends', ...names)
}

/** Installs Firefox and WebKit if it can. Their journeys fail if one is still missing. */
export function installOtherBrowsers() {
  const packageByProgram = {
    'firefox-esr': 'firefox-esr',
    WebKitWebDriver: 'webkit2gtk-driver',
    'xvfb-run': 'xvfb',
    xauth: 'xauth',
  }
  const missing = Object.entries(packageByProgram).filter(([program]) => !findOnPath(program))
  if (missing.length > 0) installDebianPackages(missing.map(([, name]) => name))
}

/**
 * Finds or installs Chromium, and returns its path. Tries `KUBARIUM_CHROMIUM`, an installed
 * browser, and then Debian's package if running as root. Otherwise installs Playwright's own
 * Chromium and returns undefined.
 */
export function ensureChromium() {
  const configuredPath = process.env.KUBARIUM_CHROMIUM
  if (configuredPath) {
    if (!fs.existsSync(configuredPath))
      throw new Error(`KUBARIUM_CHROMIUM is set to ${configuredPath}, which does not exist`)
    return configuredPath
  }
  const found = chromiumNames.map(findOnPath).find(Boolean)
  if (found) return found
  if (fs.existsSync(macChrome)) return macChrome
  for (const name of chromiumPackages) {
    if (installDebianPackages([name]) && findOnPath(name)) return findOnPath(name)
  }
  console.error("Installing Playwright's own Chromium …")
  const cli = path.join(root, 'node_modules/@playwright/test/cli.js')
  execFileSync(process.execPath, [cli, 'install', 'chromium'], { stdio: ['ignore', 2, 2] })
  return undefined
}

/**
 * Runs one of the project's TypeScript programs in this process, so that killing the command also
 * kills the program. A child process would keep running and hold its port.
 */
export async function runTypeScript(entry, args) {
  exitWithNpm()
  const { register } = await import('tsx/esm/api')
  const file = path.join(root, entry)
  process.argv = [process.argv[0], file, ...args]
  register()
  module.register('./asset-hooks.mjs', import.meta.url)
  await import(pathToFileURL(file).href)
}

/**
 * Terminates this process when npm exits. A terminated npm doesn't signal its scripts, so a server
 * would outlive the command.
 */
export function exitWithNpm() {
  if (process.env.npm_lifecycle_event === undefined) return
  setInterval(() => process.ppid === parentPid || process.kill(process.pid, 'SIGTERM'), 500).unref()
}
