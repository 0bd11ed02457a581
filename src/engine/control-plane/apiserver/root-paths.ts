import { gatewayGroup } from '../../api/gateway-group'
import { API_GROUPS, type ApiGroup } from '../../api/machinery/discovery'
import { resourceNotFoundStatus } from '../../api/machinery/status'
import type { ApiResponse } from '../../client/request'
import { issuerDiscoveryPaths } from './authentication/issuer-discovery'

/** The paths that `GET /` lists. */
export const rootPaths = (groups: readonly ApiGroup[]): readonly string[] =>
  [
    ...issuerDiscoveryPaths,
    '/api',
    '/apis',
    '/healthz',
    '/livez',
    '/metrics',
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

/** The 404 for a path without a handler. Outside the built-in groups it is Go's, without a Status. */
export function notFoundResponse(path: string): ApiResponse {
  const [, root, group] = path.split('/')
  const isBuiltIn = group !== gatewayGroup && API_GROUPS.some(({ name }) => name === group)
  const isPlain = root === 'apis' && !isBuiltIn
  return { status: 404, body: isPlain ? '404 page not found\n' : resourceNotFoundStatus() }
}
