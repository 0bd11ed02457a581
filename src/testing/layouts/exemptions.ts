// Every case in which a rule of src/ui/stage/SPEC.md yields.

import { LOW_HEIGHT, PHONE_WIDTH } from '../../ui/stage/layout/sizes'
import type { Picture } from './picture'

export type PictureRule = `PC${1 | 2 | 3 | 4 | 5 | 6 | 7 | 8 | 9}`

interface Exemption {
  readonly rules: readonly PictureRule[]
  readonly reason: string
  applies(picture: Picture): boolean
}

const hasFocus = ({ scene }: Picture) => !!scene.request?.targets[0]

export const EXEMPTIONS: readonly Exemption[] = [
  {
    rules: ['PC1', 'PC3'],
    reason: 'A split sorts the machines by side, and has no rows, so it counts workloads sooner.',
    applies: ({ scene }) => !!scene.isSplit,
  },
  {
    rules: ['PC1'],
    reason: 'What is broken is never folded away: a fault unfolds its machine or its component.',
    applies(picture) {
      const { scene } = picture
      const faults = scene.request?.faults ?? {}
      return (
        hasFocus(picture) || (scene.width < PHONE_WIDTH && scene.masters.some((id) => faults[id]))
      )
    },
  },
  {
    rules: ['PC3'],
    reason: "On a phone, a lesson's step keeps its pods and Visitors before the workloads' cards.",
    applies: (picture) => hasFocus(picture) && picture.scene.width < PHONE_WIDTH,
  },
  {
    rules: ['PC3'],
    reason:
      'On a low stage, dedicated etcd machines take the room of some workloads, which are counted.',
    applies: ({ scene }) => !!scene.etcd?.[0] && scene.height < LOW_HEIGHT,
  },
  {
    rules: ['PC3'],
    reason: "A frame's heading takes the room of a row, so more than six of both may be counted.",
    applies: ({ namespaces, rows, scene }) =>
      namespaces.length > 0 && namespaces.length + rows.length > (scene.etcd?.[0] ? 4 : 6),
  },
]
