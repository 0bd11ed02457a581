import { X } from 'lucide-react'
import { useMemo } from 'react'
import { labelError, podMatcher } from '../kinds/cluster/matcher'
import { viewsOf } from '../kinds/cluster/views'
import { componentOf } from '../kinds/machine/components'
import { isSystemNamespace } from '../kinds/objects/system-namespaces'
import type { PodState } from '../kinds/pod/state'
import { podView } from '../kinds/pod/state'
import { useSession } from '../session/owners/contexts'
import { derive } from '../session/sources/derive'
import { useValue } from '../session/sources/hooks'
import { type FilterValues, filterStore } from '../session/view/filter-state'
import { viewStore } from '../session/view/view-settings'
import { stateWords } from './state-words'

interface Chip {
  readonly id: string
  readonly text: string
  readonly isInvalid?: boolean
  /** The filter values to apply when the user removes this chip. */
  readonly without: Partial<FilterValues>
}

function chipsOf(filter: FilterValues): readonly Chip[] {
  const { namespaces, label, kinds, states, text } = filter
  const chips: Chip[] = []
  if (text.trim() !== '') chips.push({ id: 'text', text: `name: ${text}`, without: { text: '' } })
  if (label.trim() !== '') {
    const isInvalid = labelError(label) !== undefined
    chips.push({ id: 'label', text: `label: ${label}`, isInvalid, without: { label: '' } })
  }
  for (const namespace of namespaces) {
    const without = { namespaces: namespaces.filter((other) => other !== namespace) }
    chips.push({ id: `namespace ${namespace}`, text: `namespace: ${namespace}`, without })
  }
  for (const kind of kinds) {
    const without = { kinds: kinds.filter((other) => other !== kind) }
    chips.push({ id: `kind ${kind}`, text: `kind: ${kind}`, without })
  }
  for (const state of states) {
    const without = { states: states.filter((other) => other !== state) }
    chips.push({ id: `state ${state}`, text: stateWords[state as PodState], without })
  }
  return chips
}

/** Shows each active filter as a removable chip, with the number of pods that match. */
export default function FilterChips() {
  const filter = filterStore.use()
  return (
    <ul className="filter-chips" aria-label="Active filters" data-testid="filter-chips">
      <li>
        <PodCount filter={filter} />
      </li>
      {chipsOf(filter).map(({ id, text, isInvalid, without }) => (
        <li key={id}>
          <button
            type="button"
            className={`btn h-6 max-w-70 ${isInvalid ? 'tone-red' : 'tone-blue'}`}
            title={isInvalid ? "Not a valid label selector. It's ignored." : `Remove ${text}`}
            aria-label={`Remove filter ${text}`}
            data-chip={id}
            onClick={() => filter.set(without)}
          >
            <span className="truncate">{text}</span>
            <X size={12} aria-hidden className="shrink-0" />
          </button>
        </li>
      ))}
      <li>
        <button type="button" className="btn btn-quiet h-6" onClick={filter.clear}>
          Clear
        </button>
      </li>
    </ul>
  )
}

function PodCount({ filter }: { readonly filter: FilterValues }) {
  const session = useSession()
  const { cluster } = session
  const views = viewsOf(session)
  const showSystem = viewStore.use(({ showSystem }) => showSystem)
  const source = useMemo(() => {
    const matches = podMatcher(filter)
    return derive([cluster.pods, views.nodeReady], () => {
      const ready = views.nodeReady.get()
      let all = 0
      let matching = 0
      for (const pod of cluster.pods.all()) {
        if (componentOf(pod)) continue
        if (!showSystem && isSystemNamespace(pod.metadata.namespace)) continue
        all += 1
        if (matches(pod, podView(pod, { nodeReady: ready[pod.spec?.nodeName ?? ''] })))
          matching += 1
      }
      return { all, matching }
    })
  }, [filter, cluster, views, showSystem])
  const { all, matching } = useValue(source)
  return (
    <span
      className="text-[12.5px] font-semibold whitespace-nowrap tabular-nums"
      role="status"
      data-testid="filter-count"
    >
      {matching} of {all} {all === 1 ? 'pod' : 'pods'}
    </span>
  )
}
