// Finds or installs the browsers that the journeys need.
import { spawnSync } from 'node:child_process'
import fs from 'node:fs'
import path from 'node:path'
import { root } from '../project-files.ts'

/** Debian's packages. Journeys take a quarter less time in the shell, which has no browser UI. */
const chromiumPackages = ['chromium-headless-shell', 'chromium']
const chromiumPrograms = [
  ...chromiumPackages,
  'google-chrome',
  'google-chrome-stable',
  'chromium-browser',
  'microsoft-edge',
  '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  '/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge',
]

/** Returns where Chrome and Edge install themselves. */
const windowsBrowsers = () =>
  ['Google/Chrome/Application/chrome.exe', 'Microsoft/Edge/Application/msedge.exe'].flatMap(
    (program) =>
      ['ProgramFiles', 'ProgramFiles(x86)', 'LOCALAPPDATA'].flatMap((variable) =>
        process.env[variable] ? [path.join(process.env[variable], program)] : [],
      ),
  )

function findOnPath(program: string) {
  const directories = (process.env.PATH ?? '').split(path.delimiter)
  return directories.map((directory) => path.resolve(directory, program)).find(fs.existsSync)
}

/** Does nothing unless this is root on a system with apt. */
function installDebianPackages(names: string[]) {
  if (process.getuid?.() !== 0 || !findOnPath('apt-get')) return
  const install = `apt-get install -y --no-install-recommends ${names.join(' ')}`
  console.error(`Installing system packages for the journeys: ${install}`)
  const env = { ...process.env, DEBIAN_FRONTEND: 'noninteractive' }
  spawnSync(`apt-get update; ${install}`, { shell: true, stdio: ['ignore', 2, 2], env })
}

/** Installs Firefox and WebKit if it can. Their journeys fail if one is still missing. */
export function installOtherBrowsers() {
  if (['firefox-esr', 'WebKitWebDriver', 'xvfb-run', 'xauth'].every(findOnPath)) return
  installDebianPackages(['firefox-esr', 'webkit2gtk-driver', 'xvfb', 'xauth'])
}

/** Ubuntu's Chromium may only ask for a snap. */
const runs = (file?: string) => file !== undefined && spawnSync(file, ['--version']).status === 0

/** Returns undefined if the system has none, so Playwright uses its own. */
export function findChromium() {
  if (process.env.KUBARIUM_CHROMIUM) return process.env.KUBARIUM_CHROMIUM
  // On Windows, `--version` opens a window.
  if (process.platform === 'win32') return windowsBrowsers().find(fs.existsSync)
  return chromiumPrograms.map(findOnPath).find(runs)
}

/** Installs Chromium if needed, and returns `findChromium()`. Throws unless it starts. */
export async function ensureChromium() {
  const shell = chromiumPackages[0]!
  // CI has a time limit, so it gets the shell even beside a whole browser.
  if (process.env.CI && !findOnPath(shell)) installDebianPackages([shell])
  for (const name of chromiumPackages) if (!findChromium()) installDebianPackages([name])
  const executablePath = findChromium()
  const { chromium } = await import('@playwright/test')
  if (!executablePath && !fs.existsSync(chromium.executablePath())) {
    console.error("Downloading Chromium into Playwright's cache, for the journeys …")
    spawnSync('npx playwright install chromium', { cwd: root, shell: true, stdio: [0, 2, 2] })
  }
  const browser = await chromium.launch({ executablePath }).catch(({ message }) => {
    throw new Error(`The journeys need Chromium, which didn't start: ${message.split('\n')[0]}
To install it with its system libraries, run: npx playwright install --with-deps chromium
To use another Chrome or Chromium, set KUBARIUM_CHROMIUM to its path.`)
  })
  await browser.close()
  return executablePath
}
