/** The oldest supported version of each browser, as in the README and in `page-guard.js`. */
export const oldestBrowsers = { chrome: 117, firefox: 128, safari: 16.4 } as const

/** The browsers to whose syntax the build lowers scripts and styles. */
export const buildTargets: string[] = [
  ...Object.entries(oldestBrowsers).map(([name, version]) => `${name}${version}`),
  `ios${oldestBrowsers.safari}`,
]
