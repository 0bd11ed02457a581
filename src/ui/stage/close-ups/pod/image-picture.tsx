import './image.css'
import { ArrowRight, Ban } from 'lucide-react'
import { useMemo } from 'react'
import type { Container, Pod } from '#engine/api/generated/core-v1'
import { splitRegistry } from '#engine/api/images/image-reference'
import { isPrivateImage } from '#engine/api/images/private-image'
import type { KubeObject } from '#engine/api/object'
import { isPodActive } from '#engine/api/workloads/pod-phase'
import { registryTrouble, stateOfRegistry } from '#engine/lab/commands/registries'
import type { ImageInspection, RegistryImage } from '#engine/lab/inspections/image'
import { formatCount } from '../../../base/words'
import { offMachinesOf } from '../../../kinds/pod/off'
import { useCapability } from '../../../session/capabilities'
import { useInspections } from '../../../session/engine/use-inspection'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useLab, useValue } from '../../../session/sources/hooks'
import { hidesExplanations, spoilersStore } from '../../../session/teaching/spoilers'
import { useFitting } from '../fitting'
import { LastKnown } from '../object-parts'
import { Box, Heading, Status } from '../parts'
import { type ImageModel, imageModel, type WorkerRow } from './image-model'

/** From "Image pull policy" in kubernetes.io/docs/concepts/containers/images. */
const PULL_RULES: { readonly [policy: string]: string } = {
  Always: 'The worker asks the registry each time that a container starts.',
  IfNotPresent: "A worker that has a copy uses it, and doesn't ask the registry.",
  Never: "A worker uses only its own copy, and doesn't ask the registry.",
}

const REGISTRY_PROBLEMS: { readonly [type in Exclude<RegistryImage['type'], 'found'>]: string } = {
  'not-found': 'Has no such image',
  'no-repository': 'Has no such public repository',
  'no-registry': "Doesn't exist",
  'not-pushed': 'Not pushed',
  'invalid-name': 'Invalid name',
}

/** Returns the kubelet's error if the picture doesn't show its cause, or else the policy's rule. */
function sentenceOf({ policy, failure }: ImageModel, image: string, inspection?: ImageInspection) {
  if (!failure || policy === 'Never') return PULL_RULES[policy]
  const trouble = registryTrouble(failure)
  if (trouble) return `The container can't start, because ${trouble}.`
  if (inspection && inspection.registry.type !== 'found')
    return "The worker has to pull the image, and can't."
  return isPrivateImage(image)
    ? 'A pod needs a valid login, even if its worker has a copy.'
    : failure
}

interface Props {
  /** A workload, or a pod. */
  readonly object: KubeObject
  readonly container: Container
  readonly pods: readonly Pod[]
}

/** The way of an image from the registry, through each worker's cache, to the pods. */
export function ImagePicture({ object, container, pods }: Props) {
  const session = useSession()
  const { image = '', imagePullPolicy: wanted } = container
  const isHidden = spoilersStore.use(hidesExplanations)
  const isSimulated = useCapability('xray')
  const isInspected = isSimulated && !isHidden
  const [inspection] =
    useInspections<ImageInspection>(isInspected ? [{ kind: 'image', image }] : []) ?? []
  const nodes = useAll(session.cluster.nodes)
  const offMachines = useValue(offMachinesOf(session))
  const model = useMemo(() => {
    const shown = pods.some(isPodActive) ? pods.filter(isPodActive) : pods
    return imageModel({ container, pods: shown, nodes, offMachines, inspection })
  }, [container, pods, nodes, offMachines, inspection])
  const { policy, rows, newest, computer } = model
  const sentence = isHidden ? undefined : sentenceOf(model, image, inspection)
  const shape = rows.map(({ groups }) => groups.length)
  const { ref, count, toggle } = useFitting(
    rows.length,
    `${shape} ${sentence} ${newest} ${computer}`,
  )
  return (
    <div ref={ref} className="cu-image cu-table" data-workload={object.kind !== 'Pod' || undefined}>
      <Heading title="Image" cards={[subjectOf(object)]}>
        <code className="truncate" title={image}>
          <b>{image}</b>
        </code>
        <small className="cu-aside truncate">
          of {object.kind} {object.metadata.name}
        </small>
        <LastKnown />
        {toggle}
      </Heading>
      <Box data-lit data-testid="close-up-image">
        <div className="cu-image-sources cu-stack">
          <Registry image={image} registry={inspection?.registry} newest={newest}>
            {isSimulated ? isHidden && 'Hidden for now' : "Kubarium doesn't ask real registries."}
          </Registry>
          {computer && (
            <p>
              <small>Your computer has</small> <Version digest={computer} newest={newest} />
            </p>
          )}
        </div>
        <ul aria-label="Workers">
          {rows.slice(0, count).map((row) => (
            <Worker key={row.nodes[0] ?? ''} row={row} newest={newest} isInspected={!!inspection} />
          ))}
        </ul>
        <p className="cu-figure-rule" title={sentence}>
          <code>
            imagePullPolicy: <b>{policy}</b>
          </code>
          {wanted && wanted !== policy && ` (${wanted} in the template)`}
          {sentence && ` · ${sentence}`}
        </p>
      </Box>
    </div>
  )
}

interface VersionProps {
  readonly digest: string
  readonly newest: string | undefined
}

function Version({ digest, newest }: VersionProps) {
  const age = newest && (digest === newest ? 'newest' : 'older')
  return (
    <span className="cu-tag cu-version" data-age={age} title={digest}>
      <code translate="no">{digest.split(':')[1]?.slice(0, 6)}</code> {age}
    </span>
  )
}

interface RegistryProps {
  readonly image: string
  readonly registry: RegistryImage | undefined
  readonly newest: string | undefined
  /** Why `registry` is undefined. */
  readonly children: string | false
}

function Registry({ image, registry, newest, children }: RegistryProps) {
  const [host] = splitRegistry(image)
  const state = useLab((lab) => stateOfRegistry(lab?.registries ?? [], host), [host])
  return (
    <Box className="cu-stack" look={registry ? undefined : 'absent'} data-testid="image-registry">
      <span className="truncate" title={host}>
        <b>Registry</b> <small>{host}</small>
      </span>{' '}
      {!registry ? (
        <small>{children}</small>
      ) : registry.type === 'found' ? (
        <>
          <small>{image.includes('@') ? 'The digest always means' : 'The tag now means'}</small>{' '}
          <Version digest={registry.digest} newest={newest} />
          {registry.isGuess && <small>Guessed to exist</small>}
          {isPrivateImage(image) && <small>Needs a login</small>}
        </>
      ) : (
        <Status tone="red">{REGISTRY_PROBLEMS[registry.type]}</Status>
      )}
      {registry && state !== 'up' && <Status tone="red">Is {state}</Status>}
    </Box>
  )
}

interface WorkerProps {
  readonly row: WorkerRow
  readonly newest: string | undefined
  readonly isInspected: boolean
}

function Worker({ row: { nodes, cache, skipsPull, groups }, newest, isInspected }: WorkerProps) {
  const has = nodes.length > 1 ? 'have' : 'has'
  return (
    <li className="cu-row" data-testid="image-worker">
      <small className="cu-line">
        {skipsPull ? <Ban aria-hidden /> : nodes[0] && <ArrowRight aria-hidden />}
        {skipsPull && "won't pull"}
      </small>{' '}
      <Box
        className="cu-line"
        look={typeof cache === 'object' ? undefined : 'absent'}
        title={nodes.join(', ')}
      >
        <b className="truncate">
          {nodes.length > 1 ? formatCount(nodes.length, 'worker') : (nodes[0] ?? 'No node yet')}
        </b>{' '}
        {cache === 'none' && <small>{has} no copy</small>}
        {cache === 'unknown' && isInspected && nodes[0] && <small>no runtime</small>}
        {typeof cache === 'object' && (
          <>
            <small>{has}</small> <Version digest={cache.digest} newest={newest} />
          </>
        )}
      </Box>{' '}
      <span>{groups.length > 0 && <ArrowRight aria-hidden />}</span>
      <div className="cu-stack">
        {groups.map(({ run: { digest, otherImage, status }, pods }) => {
          const names = pods.map(({ metadata }) => metadata.name)
          return (
            <Box key={names[0]} className="cu-line" title={names.join(', ')}>
              <b>{formatCount(pods.length, 'pod')}</b>{' '}
              {!status && <small>{pods.length > 1 ? 'run' : 'runs'}</small>}{' '}
              {digest && <Version digest={digest} newest={newest} />}
              {otherImage && <code className="truncate">{otherImage}</code>}
              {status && <Status tone={status.tone}>{status.word}</Status>}
            </Box>
          )
        })}
      </div>
    </li>
  )
}
