import './configuration.css'
import { Eye, EyeOff } from 'lucide-react'
import { useMemo, useState } from 'react'
import type { ConfigMap, Pod, Secret } from '#engine/api/generated/core-v1'
import { CONFIGMAPS, PODS, SECRETS } from '#engine/api/resources'
import { isPodActive } from '#engine/api/workloads/pod-phase'
import type { Lookup } from '#engine/explain/references/config-holdings'
import type { ConfigOrigin } from '#engine/explain/references/config-uses'
import { hasConfiguration } from '#engine/explain/references/configuration'
import { templateOf } from '#engine/explain/references/pod-template'
import { isListedSecret } from '#engine/lab/host/attachment'
import type { ConfigurationInspection } from '#engine/lab/inspections/configuration'
import type { ConfigurationPart, PicturePart } from '#engine/lab/lessons/mark'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { resolveResource } from '#engine/lab/lessons/stage-targets'
import { useTargetPods } from '../../../kinds/cluster/target-pods'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { useBlindSpot } from '../../../kinds/cluster/visibility'
import { isRedacted, usesConfig } from '../../../kinds/others/config'
import { useCapability } from '../../../session/capabilities'
import { useInspections } from '../../../session/engine/use-inspection'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll } from '../../../session/sources/hooks'
import { hidesExplanations, spoilersStore } from '../../../session/teaching/spoilers'
import { useFitting } from '../fitting'
import { DistinctName, LastKnown, Missing } from '../object-parts'
import { Box, Heading, litBy } from '../parts'
import { configurationModel, firstLines, type KeyGroup } from './configuration-model'
import { isSecretGroup, KeyRow } from './key-row'

/** The most pods that are inspected. A snapshot for rewinding has the configuration of no more pods either. */
const PODS_MAX = 50
/** With more lines than this, the column headings are left out to make room. */
const LABELED_LINES_MAX = 4

/** For each key of a ConfigMap or Secret, or each one that a workload uses: what the pods have. */
export default function ConfigurationCloseUp({
  closeUp,
}: {
  readonly closeUp: CloseUp<'configuration'>
}) {
  const target = closeUp.objects
  const object = useTargetObjects(target).at(-1)
  const kind = object?.kind ?? (target && resolveResource(target.resource, [])?.kind)
  const { name, namespace = 'default' } = object?.metadata ?? target ?? {}
  const source = useMemo((): ConfigOrigin | undefined => {
    return name && (kind === 'ConfigMap' || kind === 'Secret') ? { kind, name } : undefined
  }, [kind, name])
  if (!object && !source) return <Missing noun={kind ?? 'object'} target={target} />
  // The React `key` resets the state, so a Secret's values are masked again when another object is shown.
  return (
    <Diagram
      key={`${kind} ${namespace} ${name}`}
      closeUp={closeUp}
      source={source}
      namespace={namespace}
    />
  )
}

function useLookup(namespace: string): Lookup {
  const { configMaps, secrets } = useSession().cluster
  const objects = { ConfigMap: useAll(configMaps), Secret: useAll(secrets) }
  const blindSpots = {
    ConfigMap: useBlindSpot(CONFIGMAPS, namespace),
    Secret: useBlindSpot(SECRETS, namespace),
  }
  // biome-ignore lint/correctness/useExhaustiveDependencies: `objects` stands for the tables' contents
  return useMemo(
    () =>
      ({ kind, name }) => {
        const table = kind === 'Secret' ? secrets : configMaps
        const found: ConfigMap | Secret | undefined = table.get(`${namespace}/${name}`)
        if (!found) return blindSpots[kind] ? 'unknown' : 'missing'
        return kind === 'Secret' && (isListedSecret(found) || isRedacted(found)) ? 'unknown' : found
      },
    [namespace, objects.ConfigMap, objects.Secret, blindSpots.ConfigMap, blindSpots.Secret],
  )
}

interface DiagramProps {
  readonly closeUp: CloseUp<'configuration'>
  readonly source: ConfigOrigin | undefined
  readonly namespace: string
}

/** Returns the pods that use the ConfigMap or Secret, or else the workload's. Ended pods count only if all ended. */
function usePods({ closeUp, source, namespace }: DiagramProps): readonly Pod[] {
  const all = useAll(useSession().cluster.pods)
  const own = useTargetPods(source ? undefined : closeUp.objects)
  return useMemo(() => {
    const pods = (source ? all : own).filter(
      (pod) =>
        pod.metadata.namespace === namespace &&
        hasConfiguration(pod) &&
        (!source || usesConfig(pod, source.kind, source.name)),
    )
    return pods.some(isPodActive) ? pods.filter(isPodActive) : pods
  }, [all, own, source, namespace])
}

function Diagram(props: DiagramProps) {
  const { closeUp, source, namespace } = props
  const { mark } = closeUp
  const object = useTargetObjects(closeUp.objects).at(-1)
  const lookup = useLookup(namespace)
  const pods = usePods(props)
  const inspected = useCapability('xray') ? pods.slice(0, PODS_MAX) : []
  const inspections = useInspections<ConfigurationInspection>(
    inspected.map(({ metadata: { name } }) => ({ kind: 'configuration', namespace, name })),
  )
  const groups = useMemo(() => {
    const template = object && object.kind !== 'Pod' ? templateOf(object)?.spec : undefined
    const shown = pods.slice(0, PODS_MAX).map((pod, at) => ({ pod, inspection: inspections?.[at] }))
    return configurationModel({ source, template, pods: shown, lookup, mark })
  }, [source, object, pods, inspections, lookup, mark])
  const [isRevealed, setRevealed] = useState(false)
  const isHidden = spoilersStore.use(hidesExplanations)
  const blindSpot = useBlindSpot(PODS, namespace)
  const total = groups.reduce((sum, { lines }) => sum + Math.max(1, lines.length), 0)
  const outlooks = groups.flatMap(({ lines }) => lines.map(({ outlook }) => outlook))
  const { ref, count, toggle } = useFitting(total, `${outlooks} ${isRevealed} ${mark?.part}`)
  const isImmutable = (object as ConfigMap | undefined)?.immutable === true
  const [Icon, revealLabel] = isRevealed ? [EyeOff, 'Hide values'] : [Eye, 'Show values']
  const look = { lookup, isRevealed, isHidden, blindSpot, isAboutSource: source !== undefined }
  return (
    <div ref={ref} className="cu-config cu-table" data-few={total <= 2 || undefined}>
      <Heading title={source?.kind} cards={object ? [subjectOf(object)] : []}>
        <b className="truncate">
          {!source && `of ${object?.kind} `}
          <DistinctName of={{ name: source?.name ?? object?.metadata.name ?? '', namespace }} />
        </b>
        {pods.length > PODS_MAX && <small>{`${PODS_MAX} of ${pods.length} pods`}</small>}
        <LastKnown />
        {groups.some((group) => isSecretGroup(group)) && (
          <button
            type="button"
            className="btn cu-button"
            aria-label={revealLabel}
            onClick={() => setRevealed(!isRevealed)}
          >
            <Icon aria-hidden />
            <span className="cu-aside">{revealLabel}</span>
          </button>
        )}
        {toggle}
      </Heading>
      <Notes groups={groups} mark={mark} isImmutable={isImmutable} isHidden={isHidden} />
      {total > 0 && count <= LABELED_LINES_MAX && (
        <div className="cu-config-labels cu-label cu-row">
          <span>In the API</span>
          <span>In the pods</span>
        </div>
      )}
      {firstLines(groups, count).map((group) => (
        <KeyRow key={group.id} group={group} look={look} />
      ))}
    </div>
  )
}

interface NotesProps {
  readonly groups: readonly KeyGroup[]
  readonly mark: PicturePart<ConfigurationPart> | undefined
  readonly isImmutable: boolean
  readonly isHidden: boolean
}

/** The noun for each highlighted manifest field, used in the note "The applied object has no …". */
const NOUNS: { readonly [part in Exclude<ConfigurationPart, 'immutable'>]: string } = {
  env: 'variable',
  envFrom: 'envFrom item',
  volume: 'volume',
  data: 'key',
}

/** The notes above the keys: `immutable`, and why there is nothing to draw or to highlight. */
function Notes({ groups, mark, isImmutable, isHidden }: NotesProps) {
  const hasLit = groups.some(({ isLit }) => isLit)
  return (
    <>
      {(isImmutable || mark?.part === 'immutable') && (
        <Box {...litBy(mark, 'immutable')}>
          <code>immutable: {`${isImmutable}`}</code>{' '}
          {!isHidden &&
            (isImmutable ? 'The API refuses changes to its data.' : 'Its data can change.')}
        </Box>
      )}
      {!mark && groups.length === 0 && <p>Its spec has no variable, ConfigMap or Secret.</p>}
      {mark && mark.part !== 'immutable' && !hasLit && (
        <Box look="absent" data-lit>
          The applied object has no {NOUNS[mark.part]}
          {mark.item && <code> {mark.item}</code>}.
        </Box>
      )}
    </>
  )
}
