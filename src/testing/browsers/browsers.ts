import fs from 'node:fs'
import path from 'node:path'
import { openChromium } from './chromium'
import type { BrowserDriver } from './driver'
import { openFirefox } from './firefox'
import { openWebKit } from './webkit'

export interface BrowserKind {
  readonly name: string
  /** The environment variable that overrides the path of the browser's executable. */
  readonly envVariable: string
  readonly executables: readonly string[]
  /** The Debian packages that provide the browser, separated by spaces. */
  readonly packages: string
  open(executable: string): Promise<BrowserDriver>
}

export const browsers: readonly BrowserKind[] = [
  {
    name: 'webkit',
    envVariable: 'KUBARIUM_WEBKIT',
    executables: ['WebKitWebDriver'],
    packages: 'webkit2gtk-driver xvfb xauth',
    open: openWebKit,
  },
  {
    name: 'firefox',
    envVariable: 'KUBARIUM_FIREFOX',
    executables: ['firefox-esr', 'firefox'],
    packages: 'firefox-esr',
    open: openFirefox,
  },
  {
    name: 'chromium',
    envVariable: 'KUBARIUM_CHROMIUM',
    executables: [
      'chromium-headless-shell',
      'chromium',
      'chromium-browser',
      'google-chrome',
      'google-chrome-stable',
    ],
    packages: 'chromium',
    open: openChromium,
  },
]

/**
 * Finds the browser's executable, from its environment variable or else on `PATH`. Undefined if it
 * is not installed.
 */
export function findExecutable({ envVariable, executables }: BrowserKind): string | undefined {
  const directories = (process.env.PATH ?? '').split(path.delimiter)
  const configuredPath = process.env[envVariable]
  const files = executables.flatMap((name) =>
    directories.map((directory) => path.join(directory, name)),
  )
  return (configuredPath ? [configuredPath] : files).find((file) => fs.existsSync(file))
}

export const howToInstall = ({ name, packages, envVariable }: BrowserKind): string =>
  `${name}: not found. apt-get install ${packages}, or set ${envVariable}`
