import type { Identity } from '../../../client/request'
import { poolMap } from './pool'

/** The identity of a service account in MetalLB's namespace. */
export const metallbAccount = (name: string): Identity => ({
  user: `system:serviceaccount:${poolMap.namespace}:${name}`,
  groups: [
    'system:serviceaccounts',
    `system:serviceaccounts:${poolMap.namespace}`,
    'system:authenticated',
  ],
})
