// Decides whether the user's experiment includes the demo, which then has to stay.
import type { Pod, Service } from '#engine/api/generated/core-v1'
import type { LabelSelector } from '#engine/api/generated/meta-v1'
import { selectorMatches } from '#engine/api/machinery/selectors'
import type { KubeObject } from '#engine/api/object'
import type { RunInput } from '#engine/lab/runs/run'
import type { UserObject } from '#engine/lab/runs/user-objects'
import { demoName, isDemo } from '#teaching/lessons/demo/manifest'

/** A page that says "welcome to" has no reference. */
const NAME = new RegExp(`(?<![\\w-])${demoName}(?![\\w-]| to\\b)`)
/** Also matches the names of the demo's pods. */
const TYPED_NAME = new RegExp(`(?<![\\w-])${demoName}\\b(?! to\\b)`)

/** Whether the user has changed more than its replicas, or an object or a typed line refers to it. */
export function isDemoUsed(
  objects: readonly UserObject[],
  incoming: readonly object[],
  inputs: readonly RunInput[],
): boolean {
  const demo = objects.filter(({ live }) => isDemo(live))
  const service = demo.find(({ live }) => live.kind === 'Service')?.live as Service | undefined
  const traces = [`${demoName.toUpperCase()}_SERVICE_`, service?.spec?.clusterIP]
  const others = [...objects.map(({ live }) => live).filter((live) => !isDemo(live)), ...incoming]
  const text = JSON.stringify(others).replaceAll('\\n', ' ')
  const typed = inputs.map(typedText).join('')
  return (
    NAME.test(text) ||
    TYPED_NAME.test(typed) ||
    traces.some((trace) => trace && (text + typed).includes(trace)) ||
    others.some(selectsDemoPods) ||
    !demo.every(({ patch }) => isOnlyScaled(patch))
  )
}

function typedText(input: RunInput): string {
  if ('said' in input) return input.said.type === 'bytes' ? input.said.bytes : ''
  return 'command' in input && input.command.type === 'typeLine' ? `${input.command.line}\n` : ''
}

type Selecting = Partial<KubeObject> & {
  readonly spec?: { readonly podSelector?: LabelSelector; readonly selector?: LabelSelector }
}

/** A policy or a budget can select pods without naming their label, as with an empty selector. */
function selectsDemoPods({ kind, metadata, spec }: Selecting): boolean {
  const selector = kind === 'PodDisruptionBudget' ? spec?.selector : spec?.podSelector
  const isInNamespace = (metadata?.namespace ?? 'default') === 'default'
  return isInNamespace && selectorMatches(selector ?? undefined, { app: demoName })
}

function isOnlyScaled({ spec, metadata, ...rest }: UserObject['patch']): boolean {
  const { annotations, ...otherMetadata } = (metadata ?? {}) as Pod['metadata']
  const fields = Object.keys({ ...rest, ...(spec as object), ...otherMetadata, ...annotations })
  return fields.every(
    (field) => field === 'replicas' || field.endsWith('/last-applied-configuration'),
  )
}
