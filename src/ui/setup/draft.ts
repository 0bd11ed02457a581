import { useEffect, useState } from 'react'
import { installerConflict, withoutInstaller } from '#engine/lab/spec/installer-limits'
import { formatNodeGroup, parseNodeGroups } from '#engine/lab/spec/node-groups'
import { presets, specOf } from '#engine/lab/spec/presets'
import { type ClusterSpec, defaultSpec, newClusterDefaults, renewSpec } from '#engine/lab/spec/spec'
import {
  type QuantityField,
  validateSpecQuantity,
  validateZoneNames,
} from '../session/engine/spec-validation'
import { usePage } from '../session/owners/contexts'
import { parseZones } from './explain'
import { setupStore } from './setup-state'

/**
 * The unparsed text of the New cluster form's `zones` and `groups` fields, which may be invalid.
 */
interface RawInput {
  readonly zones: string
  readonly groups: string
}

/** The state of the New cluster form, and the functions that change it. */
export interface SetupForm {
  readonly draft: ClusterSpec
  readonly rawInput: RawInput
  readonly errors: { readonly [field in keyof RawInput]: string | undefined }
  /** The ID of the preset that the draft equals. Undefined if it equals none. */
  readonly preset?: string
  /** Says why the draft has lost its installer. Undefined if it hasn't. */
  readonly note?: string
  readonly isInvalid: boolean
  change(changes: Partial<ClusterSpec>): void
  changeRawInput(changes: Partial<RawInput>): void
  choosePreset(id: string): void
}

const quantities: readonly QuantityField[] = [
  'workerCpu',
  'workerMemory',
  'masterCpu',
  'masterMemory',
]

const rawInputOf = ({ zones, nodeGroups }: ClusterSpec): RawInput => ({
  zones: zones.join(', '),
  groups: nodeGroups.map(formatNodeGroup).join(' '),
})

/**
 * Holds the draft spec of a new cluster. It starts from the requested preset, or else from the
 * current spec. The form can't edit listed nodes, so in their case it starts from the defaults.
 */
export function useDraft(current: ClusterSpec): SetupForm {
  const page = usePage()
  const [start] = useState(
    () => presetSpec(setupStore(page).getState().preset, current.seed) ?? editable(current),
  )
  const [spec, setSpec] = useState(start)
  const [rawInput, setRawInput] = useState(() => rawInputOf(start))
  useEffect(() => () => setupStore(page).setState({ preset: undefined }), [])
  const conflict = installerConflict(spec)
  const sound = conflict ? withoutInstaller(spec) : spec
  const zones = sound.installer && rawInput.zones.trim() === '' ? [] : parseZones(rawInput.zones)
  const groups = parseNodeGroups(rawInput.groups)
  const areGroupsInvalid = typeof groups === 'string'
  const draft = { ...sound, zones, nodeGroups: areGroupsInvalid ? [] : groups }
  const errors = { zones: validateZoneNames(zones), groups: areGroupsInvalid ? groups : undefined }
  const hasBadQuantity = quantities.some((field) => validateSpecQuantity(field, draft[field]))
  const resetTo = (next: ClusterSpec) => {
    setSpec(next)
    setRawInput(rawInputOf(next))
  }
  return {
    draft,
    rawInput,
    errors,
    note:
      conflict &&
      `With ${conflict}, the cluster is no longer like ${spec.installer ?? 'its preset'}.`,
    preset: presets.find((preset) => isSame(specOf(preset, draft.seed), draft))?.id,
    isInvalid: hasBadQuantity || errors.zones !== undefined || areGroupsInvalid,
    change: (changes) => {
      setSpec((old) => ({ ...old, ...changes }))
      if (changes.zones) setRawInput((old) => ({ ...old, zones: changes.zones?.join(', ') ?? '' }))
    },
    changeRawInput: (changes) => setRawInput((old) => ({ ...old, ...changes })),
    choosePreset: (id) => {
      const next = presetSpec(id, draft.seed)
      if (next) resetTo(next)
    },
  }
}

const editable = (spec: ClusterSpec): ClusterSpec =>
  spec.nodes ? { ...defaultSpec, ...newClusterDefaults } : renewSpec(spec)

function presetSpec(id: string | undefined, seed: number): ClusterSpec | undefined {
  const preset = presets.find((candidate) => candidate.id === id)
  return preset && specOf(preset, seed)
}

function isSame(a: ClusterSpec, b: ClusterSpec): boolean {
  return JSON.stringify(Object.entries(a).sort()) === JSON.stringify(Object.entries(b).sort())
}
