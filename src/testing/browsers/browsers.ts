import fs from 'node:fs'
import path from 'node:path'

/** The settings for launching a browser on one page. */
interface LaunchOptions {
  readonly url: string
  /** An empty directory for the browser's profile. */
  readonly profile: string
  /** The port for the WebDriver server, if the browser is controlled through WebDriver. */
  readonly port: number
}

export interface BrowserKind {
  readonly name: string
  /** The environment variable that overrides the path of the browser's executable. */
  readonly envVariable: string
  readonly executables: readonly string[]
  /** The Debian packages that provide the browser, separated by spaces. */
  readonly packages: string
  /**
   * Whether the executable is a WebDriver server, which gets the URL over HTTP instead of as an
   * argument.
   */
  readonly usesWebDriver?: boolean
  command(executable: string, options: LaunchOptions): readonly string[]
}

/**
 * These flags keep Chromium off the network: it resolves no names and sends no reports at startup.
 */
const chromiumFlags = [
  '--headless',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-sync',
  '--disable-background-networking',
  '--disable-component-update',
  '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1',
  ...(process.getuid?.() === 0 ? ['--no-sandbox'] : []),
]
const firefoxSettings = {
  'browser.aboutwelcome.enabled': false,
  'browser.startup.homepage_override.mstone': 'ignore',
  'datareporting.policy.dataSubmissionEnabled': false,
  'network.dns.disabled': true,
}

export const browsers: readonly BrowserKind[] = [
  {
    name: 'chromium',
    envVariable: 'KUBARIUM_CHROMIUM',
    executables: ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'],
    packages: 'chromium',
    command: (executable, { url, profile }) => [
      executable,
      ...chromiumFlags,
      `--user-data-dir=${profile}`,
      url,
    ],
  },
  {
    name: 'firefox',
    envVariable: 'KUBARIUM_FIREFOX',
    executables: ['firefox-esr', 'firefox'],
    packages: 'firefox-esr',
    command(executable, { url, profile }) {
      const lines = Object.entries(firefoxSettings).map(
        ([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`,
      )
      fs.writeFileSync(path.join(profile, 'user.js'), lines.join(''))
      return [executable, '--headless', '--no-remote', '--profile', profile, url]
    },
  },
  {
    name: 'webkit',
    envVariable: 'KUBARIUM_WEBKIT',
    executables: ['WebKitWebDriver'],
    packages: 'webkit2gtk-driver xvfb xauth',
    usesWebDriver: true,
    command: (executable, { port }) => [
      'xvfb-run',
      '--auto-servernum',
      executable,
      `--port=${port}`,
    ],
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
