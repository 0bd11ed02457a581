// Every cause of the diagnosis. The type `Cause` follows from these tables, so no cause can lack its row.

import { containerCauses } from './container-causes'
import { controlPlaneCauses } from './control-plane-causes'
import { machineCauses } from './machine-causes'
import { referenceCauses } from './reference-causes'
import { schedulingCauses } from './scheduling-causes'
import { slownessCauses } from './slowness'
import type { Words } from './wording'
import { workloadCauses } from './workload-causes'

const causes = {
  ...controlPlaneCauses,
  ...machineCauses,
  ...slownessCauses,
  ...workloadCauses,
  ...schedulingCauses,
  ...containerCauses,
  ...referenceCauses,
}

type Causes = typeof causes
type FiguresOf<Word> = Word extends (figures: infer Figures, when: string) => Words
  ? Figures
  : never

export type Cause = {
  [Type in keyof Causes]: Readonly<{ type: Type } & FiguresOf<Causes[Type]>>
}[keyof Causes]

export function wordsOf(cause: Cause, when = ''): Words {
  return (causes[cause.type] as (figures: Cause, when: string) => Words)(cause, when)
}
