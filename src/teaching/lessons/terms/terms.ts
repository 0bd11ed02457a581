// The one table of terms, for a reader who knows only Docker. The build imports it too.

import { access } from './access.ts'
import { basics } from './basics.ts'
import { extending } from './extending.ts'
import { machines } from './machines.ts'
import { network } from './network.ts'
import { pods } from './pods.ts'
import { scheduling } from './scheduling.ts'
import { storage } from './storage.ts'
import type { Term } from './term.ts'
import { workloads } from './workloads.ts'

export type { Term }

/** The terms under their headings, in the manual's order. */
export const termsBySubject: { readonly [title: string]: readonly Term[] } = {
  Basics: basics,
  'Machines and components': machines,
  Workloads: workloads,
  'Inside a pod': pods,
  'Scheduling and resources': scheduling,
  Network: network,
  Storage: storage,
  'Access and admission': access,
  'Packaging and extending': extending,
}

export const terms: readonly Term[] = Object.values(termsBySubject).flat()
