import fs from 'node:fs'
import path from 'node:path'

/** Where a browser shows a page. */
interface Place {
  readonly url: string
  /** An empty folder. */
  readonly profile: string
  /** For browsers that take the address from a driver. */
  readonly port: number
}

export interface BrowserKind {
  readonly name: string
  /** Names its program where it isn't on the path. */
  readonly setting: string
  readonly programs: readonly string[]
  /** Of Debian. */
  readonly packages: string
  readonly isDriven?: boolean
  command(program: string, place: Place): readonly string[]
}

/** They stay off the network: nothing is looked up or reported when they start. */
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

/** Its path: from its setting, or on the path. */
export function programOf({ setting, programs }: BrowserKind): string | undefined {
  const folders = (process.env.PATH ?? '').split(path.delimiter)
  const named = process.env[setting]
  const files = programs.flatMap((name) => folders.map((folder) => path.join(folder, name)))
  return (named ? [named] : files).find((file) => fs.existsSync(file))
}
