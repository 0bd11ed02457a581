import fs from 'node:fs'
import path from 'node:path'

/** The settings for launching a browser on one page. */
interface Place {
  readonly url: string
  /** An empty directory for the browser's profile. */
  readonly profile: string
  /** The port for the WebDriver server, if the browser is controlled through WebDriver. */
  readonly port: number
}

export interface BrowserKind {
  readonly name: string
  /** The environment variable that overrides the path of the browser's executable. */
  readonly setting: string
  readonly programs: readonly string[]
  /** The Debian packages that provide the browser, separated by spaces. */
  readonly packages: string
  /**
   * Whether the executable is a WebDriver server, which gets the URL over HTTP instead of as an
   * argument.
   */
  readonly isDriven?: boolean
  command(program: string, place: Place): readonly string[]
}

/**
 * These flags keep Chromium off the network: it resolves no names and sends no reports at startup.
 */
const chromiumWords = [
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
    setting: 'KUBARIUM_CHROMIUM',
    programs: ['chromium', 'chromium-browser', 'google-chrome', 'google-chrome-stable'],
    packages: 'chromium',
    command: (program, { url, profile }) => [
      program,
      ...chromiumWords,
      `--user-data-dir=${profile}`,
      url,
    ],
  },
  {
    name: 'firefox',
    setting: 'KUBARIUM_FIREFOX',
    programs: ['firefox-esr', 'firefox'],
    packages: 'firefox-esr',
    command(program, { url, profile }) {
      const lines = Object.entries(firefoxSettings).map(
        ([name, value]) => `user_pref(${JSON.stringify(name)}, ${JSON.stringify(value)});\n`,
      )
      fs.writeFileSync(path.join(profile, 'user.js'), lines.join(''))
      return [program, '--headless', '--no-remote', '--profile', profile, url]
    },
  },
  {
    name: 'webkit',
    setting: 'KUBARIUM_WEBKIT',
    programs: ['WebKitWebDriver'],
    packages: 'webkit2gtk-driver xvfb xauth',
    isDriven: true,
    command: (program, { port }) => ['xvfb-run', '--auto-servernum', program, `--port=${port}`],
  },
]

/**
 * Finds the browser's executable, from its environment variable or else on `PATH`. Undefined if it
 * is not installed.
 */
export function programOf({ setting, programs }: BrowserKind): string | undefined {
  const folders = (process.env.PATH ?? '').split(path.delimiter)
  const named = process.env[setting]
  const files = programs.flatMap((name) => folders.map((folder) => path.join(folder, name)))
  return (named ? [named] : files).find((file) => fs.existsSync(file))
}
