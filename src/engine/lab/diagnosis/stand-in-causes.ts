// Mistakes that the real program would fail on, although its stand-in works.

import { type CauseTable, row } from './cause-row'
import type { Names } from './wording'

const routesMax = 8

export const standInCauses = {
  /** A remark. `routes` are all paths that the app's source serves. */
  probeWithoutRoute: row({
    words: (found: { workload: string; probe: string; path: string; routes: Names }) => {
      const { workload, probe, path, routes } = found
      const others = routes.length > routesMax ? ` and ${routes.length - routesMax} more` : ''
      return [
        `no route ${path}`,
        `The ${probe} probe of ${workload} asks for ${path}, but its code has routes only for ${routes.slice(0, routesMax).join(', ')}${others}. The probe passes here, because a stand-in answers. It would fail on a real cluster, so change the path or add the route.`,
      ]
    },
    marksField: true,
    warns: 'whenTouched',
  }),
} as const satisfies CauseTable
