import type { ApiGroup } from '../../api/machinery/discovery'
import { issuerDiscoveryPaths } from './authentication/issuer-discovery'

/** The paths that `GET /` lists. */
export const rootPaths = (groups: readonly ApiGroup[]): readonly string[] =>
  [
    ...issuerDiscoveryPaths,
    '/apis',
    '/healthz',
    '/livez',
    '/openapi/v2',
    '/openapi/v3',
    '/readyz',
    '/version',
    ...groups.flatMap((group) => {
      if (group.name === '') return group.versions.map(({ version }) => `/api/${version}`)
      const root = `/apis/${group.name}`
      return [root, ...group.versions.map(({ version }) => `${root}/${version}`)]
    }),
  ].sort()
