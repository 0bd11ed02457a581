import './claim.css'
import { Trash2 } from 'lucide-react'
import { useMemo } from 'react'
import type { PersistentVolume } from '#engine/api/generated/core-v1'
import type { KubeObject } from '#engine/api/object'
import type { ClaimPart, PicturePart } from '#engine/lab/lessons/mark'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { useTargetPods } from '../../../kinds/cluster/target-pods'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { storageObjectsOf } from '../../../kinds/storage/storage-index'
import { useCapability } from '../../../session/capabilities'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useValue } from '../../../session/sources/hooks'
import { hidesExplanations, spoilersStore } from '../../../session/teaching/spoilers'
import { openCloseUp } from '../../../session/view/direction-state'
import { useFitting } from '../fitting'
import { DistinctName, LastKnown, Missing } from '../object-parts'
import { Box, Heading, litBy } from '../parts'
import { ChainRow } from './chain-row'
import { type ClaimChain, chainsOf, deletionsOf, partsAt } from './claim-model'

/** The chain from a pod through its claim and volume to the disk. */
export default function ClaimCloseUp({ closeUp }: { readonly closeUp: CloseUp<'claim'> }) {
  const object = useTargetObjects(closeUp.objects).at(-1)
  if (!object) return <Missing noun="object" target={closeUp.objects} />
  return <Diagram closeUp={closeUp} object={object} />
}

function Diagram({
  closeUp,
  object,
}: {
  readonly closeUp: CloseUp<'claim'>
  readonly object: KubeObject
}) {
  const session = useSession()
  const { cluster, page } = session
  const { mark, objects } = closeUp
  const namespace =
    object.metadata.namespace ?? (object as PersistentVolume).spec?.claimRef?.namespace ?? ''
  const ownPods = useTargetPods(objects)
  const pods = useAll(cluster.pods)
  const claims = useAll(cluster.persistentVolumeClaims)
  const sets = useAll(cluster.statefulSets)
  const storage = useValue(storageObjectsOf(session))
  const chains = useMemo(() => {
    const isHere = ({ metadata }: KubeObject) => metadata.namespace === namespace
    const here = {
      pods: pods.filter(isHere),
      claims: claims.filter(isHere),
      sets: sets.filter(isHere),
    }
    return chainsOf({ object, ownPods, namespace, storage, mark, ...here })
  }, [object, ownPods, namespace, pods, claims, sets, storage, mark])
  const isHidden = spoilersStore.use(hidesExplanations)
  const links = chains.map(({ pods, claim, volume }) => `${pods.length} ${!claim} ${!volume}`)
  const { ref, count, toggle } = useFitting(chains.length, `${links} ${mark?.part}`)
  const isClaim = object.kind === 'PersistentVolumeClaim'
  const hasController = useCapability('xray') && isClaim
  const isMarkAbsent =
    mark && !chains.some(({ volumeName }) => mark.item === undefined || mark.item === volumeName)
  return (
    <div ref={ref} className="cu-claim cu-table">
      <Heading
        title={object.kind === 'PersistentVolume' ? 'Volume' : undefined}
        cards={[subjectOf(object)]}
      >
        <b className="truncate">
          {!object.kind?.startsWith('PersistentVolume') && `of ${object.kind} `}
          <DistinctName of={object.metadata} />
        </b>
        <LastKnown />
        {toggle}
        {hasController && (
          <button
            type="button"
            className="btn cu-button cu-aside"
            onClick={() => openCloseUp(page, { kind: 'controller', objects })}
          >
            Show its controllers
          </button>
        )}
      </Heading>
      {(isMarkAbsent || chains.length === 0) && (
        <Box look="absent" data-lit={mark && true}>
          The applied object has no claim{mark && ` for ${mark.part} ${mark.item ?? ''}`}
        </Box>
      )}
      {chains.slice(0, count).map((chain, at) => (
        <ChainRow
          key={`${chain.volumeName} ${chain.claimName}`}
          chain={chain}
          mark={mark}
          storage={storage}
          namespace={namespace}
          isHidden={isHidden}
          isAboutVolume={object.kind === 'PersistentVolume'}
          isRepeated={at > 0 && chains[at - 1]?.volumeName === chain.volumeName}
        />
      ))}
      <Deletions chains={chains} mark={mark} isHidden={isHidden} />
    </div>
  )
}

interface DeletionsProps {
  readonly chains: readonly ClaimChain[]
  readonly mark: PicturePart<ClaimPart> | undefined
  readonly isHidden: boolean
}

function Deletions({ chains, mark, isHidden }: DeletionsProps) {
  const isAboutDeletion = mark && partsAt('deletions').includes(mark.part)
  return (
    <ul className="cu-deletions cu-flow" aria-label="What a deletion takes along">
      {deletionsOf(chains).map(({ subject, effect, rule }) => {
        const lit = litBy(mark, rule?.field ?? [])
        const isLit = 'data-lit' in lit
        if (isHidden ? !isLit : !rule && isAboutDeletion) return null
        return (
          <li key={subject + effect} {...lit}>
            {isLit && (
              <code>
                <b>{rule?.field}</b>: {rule?.value}{' '}
              </code>
            )}
            {!isHidden && (
              <span>
                <Trash2 aria-hidden /> Deleting <b>{subject}</b> {effect}.
              </span>
            )}
          </li>
        )
      })}
    </ul>
  )
}
