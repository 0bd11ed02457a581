import './pod.css'
import { HardDrive, Network } from 'lucide-react'
import { type CSSProperties, useMemo, useSyncExternalStore } from 'react'
import type { Pod } from '#engine/api/generated/core-v1'
import { type KubeObject, keyOf } from '#engine/api/object'
import { longText } from '#engine/lab/diagnosis/text'
import type { PicturePart } from '#engine/lab/lessons/mark'
import type { CloseUp } from '#engine/lab/lessons/stage-direction'
import { statusWithoutRelated } from '../../../kinds/built-in-kinds'
import { diagnosisOf, entryFor } from '../../../kinds/cluster/diagnosis'
import { templatePod, useTargetPods } from '../../../kinds/cluster/target-pods'
import { useTargetObjects } from '../../../kinds/cluster/targets'
import { componentProcess } from '../../../kinds/machine/component-catalog'
import { mostActivePod } from '../../../kinds/pod/activity'
import { podAddresses } from '../../../kinds/pod/names'
import { offMachinesOf } from '../../../kinds/pod/off'
import type { PodView } from '../../../kinds/pod/state'
import { usePodHue } from '../../../kinds/workloads/hues'
import { CountdownText } from '../../../marks/countdown'
import { podMarks } from '../../../marks/mark'
import { usePodInspection } from '../../../session/engine/use-inspection'
import { subjectOf } from '../../../session/objects/object-path'
import { useSession } from '../../../session/owners/contexts'
import { useAll, useLab, useValue } from '../../../session/sources/hooks'
import {
  hidesExplanations,
  hidesMachineFaults,
  spoilersStore,
} from '../../../session/teaching/spoilers'
import { usePodView } from '../../pods/pod-hooks'
import { DistinctName, LastKnown, Missing, ObjectChooser } from '../object-parts'
import { Box, Heading, Status } from '../parts'
import { ContainerBox, Files } from './container-box'
import { ImagePicture } from './image-picture'
import { MarkedPod } from './marked-pod'
import { type FigurePart, markedContainer } from './pod-figures'
import { hasMarkedPart, layOutPod, type PodModel, podModel } from './pod-model'

/** A pod's address, containers and volumes. If a manifest field is highlighted, it draws what that does instead. */
export default function PodCloseUp({ closeUp }: { readonly closeUp: CloseUp<'pod'> }) {
  const { objects, mark } = closeUp
  const pods = useTargetPods(objects)
  const workload = useTargetObjects(objects).findLast(({ kind }) => kind !== 'Pod')
  const offMachines = useValue(offMachinesOf(useSession()))
  const pod = useMemo(() => {
    const marked = pods.filter((one) => hasMarkedPart(one, mark))
    return mostActivePod(marked.length > 0 ? marked : pods, offMachines)
  }, [pods, mark, offMachines])
  const found = usePodView(pod ? keyOf(pod) : '')
  const template = workload && templatePod(workload)
  const example = template ?? pod
  if (mark?.part === 'image') {
    if (!example) return <Missing noun="pod" target={objects} />
    const { container } = markedContainer(podModel(example), mark)
    return <ImagePicture object={workload ?? example} container={container} pods={pods} />
  }
  const figureMark = mark && { ...mark, part: mark.part }
  if (found) return <LivePod {...found} mark={figureMark} template={template} />
  if (!template) return <Missing noun="pod" target={objects} />
  return <Template workload={workload} pod={template} mark={figureMark} />
}

interface TemplateProps {
  readonly workload: KubeObject
  readonly pod: Pod
  readonly mark: PicturePart<FigurePart> | undefined
}

/** Draws the pod template of a workload that has no pod, with the reason why it has none. */
function Template({ workload, pod, mark }: TemplateProps) {
  const diagnosis = useValue(diagnosisOf(useSession()))
  const isHidden = spoilersStore.use(hidesExplanations)
  const reason = useLab(
    (lab) => {
      const entry = entryFor(diagnosis, workload)
      const cause = entry?.state === 'stuck' && longText(entry, lab?.time ?? 0)
      return cause || statusWithoutRelated(workload, lab?.epochMs ?? 0).sentence
    },
    [diagnosis, workload],
  )
  const model = podModel(pod)
  const note = isHidden ? undefined : reason
  return (
    <>
      <Heading title="Pod template" cards={[subjectOf(workload)]}>
        <b className="truncate">
          <DistinctName of={workload.metadata} />
        </b>
        <Status tone="grey">No pod</Status>
        {!mark && <small className="truncate">{note}</small>}
        <LastKnown />
      </Heading>
      {mark ? (
        <MarkedPod pod={pod} model={model} mark={mark} note={note} />
      ) : (
        <PodDiagram pod={pod} model={model} />
      )}
    </>
  )
}

interface LivePodProps {
  readonly pod: Pod
  readonly view: PodView
  readonly mark: PicturePart<FigurePart> | undefined
  /** Undefined unless the close-up is about the pod's workload. */
  readonly template: Pod | undefined
}

function LivePod({ pod, view, mark, template }: LivePodProps) {
  const { cluster, lab } = useSession()
  const { nodeName = '' } = pod.spec ?? {}
  const inspection = usePodInspection(pod.metadata.namespace ?? '', pod.metadata.name)
  const isHidden = spoilersStore.use(hidesMachineFaults)
  const isKubeletDown = useSyncExternalStore(lab.subscribe, () => {
    const machine = lab.get()?.machines.find(({ id }) => id === nodeName)
    const kubelet = machine && componentProcess(machine, 'kubelet')
    return !isHidden && kubelet !== undefined && kubelet.state !== 'running'
  })
  const isOff = view.state === 'off'
  const fault = isOff ? 'off' : isKubeletDown ? 'no kubelet' : undefined
  const model = podModel(pod, isHidden ? undefined : inspection, fault)
  const hue = usePodHue(pod)
  const pods = useAll(cluster.pods)
  return (
    <>
      <Heading hue={hue} isOff={isOff} cards={[subjectOf(pod), { kind: 'machine', key: nodeName }]}>
        <ObjectChooser kind="pod" chosen={pod} objects={pods} />
        <Status tone={podMarks[view.state].tone}>{view.word}</Status>
        {view.countdown && (
          <small className="cu-aside">
            <CountdownText countdown={view.countdown} />
          </small>
        )}
        {nodeName && !isOff && <small className="cu-aside">on {nodeName}</small>}
        {fault && <Status tone="red">{isOff ? `${nodeName} is off` : 'kubelet is down'}</Status>}
        <LastKnown />
      </Heading>
      {mark ? (
        <MarkedPod pod={pod} model={model} mark={mark} template={template} />
      ) : (
        <PodDiagram pod={pod} model={model} isOff={isOff} />
      )}
    </>
  )
}

function gridOf(widths: readonly number[]): CSSProperties {
  return { gridTemplateColumns: widths.map((width) => `${width}fr`).join(' ') }
}

interface DiagramProps {
  readonly pod: Pod
  readonly model: PodModel
  readonly isOff?: boolean
}

function PodDiagram({ pod, model, isOff }: DiagramProps) {
  const { hostNetwork } = pod.spec ?? {}
  const { containers, volumes } = model
  const addresses = podAddresses(pod).join(', ')
  const { containerWidths, volumeWidths, path } = layOutPod(model)
  const hasFiles = volumes.length > 0 || containers.some(({ contents }) => contents?.changes.length)
  const columns = Math.max(containers.length, volumes.length)
  return (
    <div
      className="cu-pod"
      data-few={(volumes.length === 0 && columns <= 2) || undefined}
      style={{ '--columns': columns } as CSSProperties}
    >
      <Box className="cu-address cu-line" look={addresses && !isOff ? undefined : 'absent'}>
        <Network aria-hidden />
        {addresses ? `${hostNetwork ? "Node's " : ''}IP address ` : 'No IP address reported'}
        <b className="truncate">{addresses}</b>
      </Box>
      <ul aria-label="Containers" style={gridOf(containerWidths)}>
        {containers.map((each) => (
          <ContainerBox key={each.container.name} model={each} hasFiles={hasFiles} />
        ))}
      </ul>
      {volumes.length > 0 && (
        <>
          <svg className="cu-mount-lines" viewBox="0 0 1 1" preserveAspectRatio="none" aria-hidden>
            <path d={path} />
          </svg>
          <ul aria-label="Volumes" style={gridOf(volumeWidths)}>
            {volumes.map(({ name, kind, source = '', files }) => (
              <li key={name} data-testid="close-up-volume" data-name={name}>
                <Box className="cu-volume cu-line" title={`${kind} ${source}`}>
                  <HardDrive aria-hidden />
                  <span className="truncate">
                    <span className="cu-wide">Volume </span>
                    <b>{name}</b>{' '}
                    <small>
                      {kind} {source}
                    </small>
                  </span>
                  <Files files={files.map((path) => ({ path }))} />
                </Box>
              </li>
            ))}
          </ul>
        </>
      )}
    </div>
  )
}
