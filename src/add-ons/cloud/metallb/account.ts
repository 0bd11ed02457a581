import type { Identity } from '../../../client/request'
import { poolMap } from './pool'

/** Who MetalLB's programs are. */
export const metallbAccount = (name: string): Identity => ({
  user: `system:serviceaccount:${poolMap.namespace}:${name}`,
  groups: [
    'system:serviceaccounts',
    `system:serviceaccounts:${poolMap.namespace}`,
    'system:authenticated',
  ],
})
