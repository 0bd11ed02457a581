import { useEffect, useState } from 'react'
import { formatNodeGroup, parseNodeGroups } from '../../lab/node-groups'
import { presets, specOf } from '../../lab/presets'
import type { ClusterSpec } from '../../lab/spec'
import {
  type QuantityField,
  validateSpecQuantity,
  validateZoneNames,
} from '../session/spec-validation'
import { zonesOf } from './explain'
import { useSetup } from './setup-state'

/** The raw contents of the form's list fields, which may be invalid. */
interface Typed {
  readonly zones: string
  readonly groups: string
}

/** The state of the New cluster form, and the functions that change it. */
export interface Form {
  readonly draft: ClusterSpec
  readonly typed: Typed
  readonly faults: { readonly [field in keyof Typed]: string | undefined }
  /** The ID of the preset that the draft equals. Undefined if it equals none. */
  readonly preset?: string
  readonly faulty: boolean
  change(changes: Partial<ClusterSpec>): void
  type(changes: Partial<Typed>): void
  choose(id: string): void
}

const quantities: readonly QuantityField[] = [
  'workerCpu',
  'workerMemory',
  'masterCpu',
  'masterMemory',
]

const typedOf = ({ zones, nodeGroups }: ClusterSpec): Typed => ({
  zones: zones.join(', '),
  groups: nodeGroups.map(formatNodeGroup).join(' '),
})

/**
 * Holds the draft spec of a new cluster. It starts from the requested preset, or else from the
 * current spec.
 */
export function useDraft(present: ClusterSpec): Form {
  const [start] = useState(() => presetSpec(useSetup.getState().preset, present.seed) ?? present)
  const [spec, setSpec] = useState(start)
  const [typed, setTyped] = useState(() => typedOf(start))
  useEffect(() => () => useSetup.setState({ preset: undefined }), [])
  const zones = zonesOf(typed.zones)
  const groups = parseNodeGroups(typed.groups)
  const isWrong = typeof groups === 'string'
  const draft = { ...spec, zones, nodeGroups: isWrong ? [] : groups }
  const faults = { zones: validateZoneNames(zones), groups: isWrong ? groups : undefined }
  const hasBadQuantity = quantities.some((field) => validateSpecQuantity(field, draft[field]))
  const begin = (next: ClusterSpec) => {
    setSpec(next)
    setTyped(typedOf(next))
  }
  return {
    draft,
    typed,
    faults,
    preset: presets.find((one) => isSame(specOf(one, draft.seed), draft))?.id,
    faulty: hasBadQuantity || faults.zones !== undefined || isWrong,
    change: (changes) => {
      setSpec((old) => ({ ...old, ...changes }))
      if (changes.zones) setTyped((old) => ({ ...old, zones: changes.zones?.join(', ') ?? '' }))
    },
    type: (changes) => setTyped((old) => ({ ...old, ...changes })),
    choose: (id) => {
      const next = presetSpec(id, draft.seed)
      if (next) begin(next)
    },
  }
}

function presetSpec(id: string | undefined, seed: number): ClusterSpec | undefined {
  const preset = presets.find((one) => one.id === id)
  return preset && specOf(preset, seed)
}

function isSame(a: ClusterSpec, b: ClusterSpec): boolean {
  return JSON.stringify(Object.entries(a).sort()) === JSON.stringify(Object.entries(b).sort())
}
